# Runs a prover's command on the canary and then on the files, and prints each report.
# shellcheck shell=sh disable=SC1083
tag() { awk -v tag="$1" '{ print tag "| " $0 }'; }
check() {
  name=$1; shift
  rm -f {{report}}; mkdir -p "$(dirname {{report}})"
  sh -c {{command}} sh "$@" >{{jobFolder}}/log 2>&1 </dev/null
  tail -n 60 {{jobFolder}}/log | tag "$name-log"
  if [ -f {{report}} ]; then tag "$name" <{{report}}; fi
}
check canary {{canary}}
check report {{files}}
