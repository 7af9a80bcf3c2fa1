# Compiles the canaries and a project, then asks Coq about the results. The `sed` is there because
# after `Require Import Arith`, the prelude's functions on numbers have a second name.
# shellcheck shell=sh disable=SC1083
tag() { awk -v tag="$1" '{ print tag "| " $0 }'; }
cd ./{{folder}} || exit
compile() { coqc {{flags}} -noglob "$1" >{{own}}/log 2>&1; }
coqc -print-version 2>&1 | tag version
compile {{own}}/Wrong.v || tag canary <{{own}}/log
compile {{own}}/Unproved.v
mkdir {{own}}/defined
order=$(coqdep -sort {{sources}} 2>{{own}}/log) ||
  { tag errors <{{own}}/log; order=; }
for file in $order; do
  compile "$file" && continue
  { tail -n 60 {{own}}/log; echo "$file does not compile."; } | tag errors
  break
done
coqtop {{flags}} <{{own}}/questions >/dev/null 2>&1
cd {{own}} || exit
find . -name '*.out' -exec sed -i -E 's/\bPeanoNat\.Nat\./Nat./g; s/ +/ /g' {} +
grep -H '' ./*.out | tag report
cd defined && find . -name '*.out' -exec sha256sum {} + | tag defined
