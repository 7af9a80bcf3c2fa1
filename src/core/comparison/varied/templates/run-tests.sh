# Runs rewritten tests, and prints their log. The command is ended once every planned test has had
# its turn, or once the log has been silent for 25 seconds: what follows is another part of the test
# script, or a report that nobody reads.
varied={{folder}}
mkdir -p $varied/done; : >$varied/log; {{preparation}}
mv .quorum-plan.json $varied/plan.json; cp {{runtime}} $varied
timeout -k 1 {{seconds}} sh -c {{command}} >$varied/output 2>$varied/errors </dev/null &
tests=$!
(
  silent=0
  while [ $silent -lt 125 ] && sleep 0.2; do
    set -- $varied/done/*
    [ -e "$1" ] && [ $# -ge {{planned}} ] && break
    if [ $varied/log -nt $varied/seen ] || [ ! -e $varied/seen ] || [ ! -s $varied/log ]; then
      silent=0; : >$varied/seen
    fi
    silent=$((silent + 1))
  done
  kill -KILL -$tests
) >/dev/null 2>&1 &
watcher=$!
wait $tests 2>/dev/null
case $? in 124 | 137) echo {{logMark}}late; esac
kill $watcher 2>/dev/null
tail -qc 3000 $varied/output $varied/errors; echo
head -c 24000000 $varied/log | sed 's/^/{{logMark}}/'
