# The functions that a shell script can use. supervisor.cts starts this file and listens on
# descriptor 3. Each message has four fields, and is answered with a line.
quorum_node=$1 quorum_scratch=$2 quorum_programs=$PWD/.quorum-programs/shell
set --
exec {quorum_channel}>&3 3>&-

quorum_tell() {
  printf '%s\0' "$1" "${2-}" "$BASHPID" "$PWD" >&"$quorum_channel"
  read -r -u "$quorum_channel" _
}

# show COMMAND, or show LABEL COMMAND. The subshell lets a row crash or be killed alone.
show() {
  local quorum_code=0 quorum_command=${2-$1}
  if (($# > 2)); then printf -v quorum_command '%q ' "${@:2}"; fi
  {
    (
      quorum_tell input "$1"
      eval "$quorum_command" >"$quorum_scratch/output" 2>&1 </dev/null
    ) || quorum_code=$?
  } 2>/dev/null
  quorum_tell result "$quorum_code"
}

# serve PORT COMMAND: starts a server, and waits until it listens or fails.
serve() {
  local quorum_log=$quorum_scratch/server-$1
  (eval "${*:2}") >"$quorum_log" 2>&1 </dev/null &
  local pid=$! deadline=$((SECONDS + 120))
  until (: <>"/dev/tcp/localhost/$1") 2>/dev/null; do
    if ((SECONDS > deadline)) || ! { kill -0 "$pid" 2>/dev/null || wait "$pid"; }; then
      tail -n 20 "$quorum_log"
      echo "Nothing listens on port $1."
      return 1
    fi
    sleep 0.1
  done
}

# Keeps the status for the row, and leaves the body alone so that it can be piped.
curl() {
  command curl --silent --globoff --dump-header "$quorum_scratch/headers" "$@"
}

# show_java CLASSPATH IMPORTS CALL..., and show_c or show_cpp FLAGS INCLUDES CALL...
show_java() { quorum_show_calls java "$@"; }
show_c() { quorum_show_calls c "$@"; }
show_cpp() { quorum_show_calls cpp "$@"; }

quorum_show_calls() {
  local call command
  "$quorum_node" "$quorum_programs/compile.cjs" "$quorum_scratch" "$@" >"$quorum_scratch/commands"
  for call in "${@:4}"; do
    IFS= read -r command && show "$call" "$command"
  done <"$quorum_scratch/commands"
}

# Compiles a Maven or Gradle project, and prints its classes and dependencies. Without either, it
# prints the source folders, from which javac compiles what a call needs.
java_classpath() {
  local log=$quorum_scratch/classpath${PWD//\//-}
  if [[ -f pom.xml ]]; then
    [[ -f $log ]] || mvn -B -o -X compile >"$log" 2>&1 || grep -m 5 ERROR "$log" >&2
    sed -nE 's/.* (classpathElements|compilePath) = \[(.*)\]$/\2/p' "$log" | sed 's/, /\n/g'
  elif compgen -G '*.gradle*' >/dev/null; then
    [[ -f $log ]] ||
      gradle --offline -q -I "$quorum_programs/classpath.gradle" quorumClasspath >"$log"
    cat "$log"
  else
    find . -type d \( -path '*/src/main/java' -o -path ./src -o -path . \)
  fi | awk '!seen[$0]++' | paste -sd:
}

bash -O extglob -n .quorum-script.sh || exit
source ./.quorum-script.sh
exit 0
