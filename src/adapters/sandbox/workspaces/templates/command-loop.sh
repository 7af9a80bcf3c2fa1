# Runs a workspace's commands, for as long as one leaves a process behind. $1 is the job's mark.
# The first process adopts whatever is left, so its children tell.
read -r idle </proc/1/task/1/children
printf '%s\n' "$1"
while :; do
  # The command is in no list of arguments, where its own `pkill -f` would find it.
  {{shell}} -c 'eval "$(cat {{next}}/command)"' </dev/null
  code=$?
  read -r left </proc/1/task/1/children
  [ "$left" != "$idle" ] || break
  # Runaway processes would leave no room for the next command, so they all end.
  set -- "$1" $left
  [ $# -le 50 ] || break
  printf '%s paused %s\n' "$1" "$code"
  read -r _ || break
  xargs -0 rm -rf -- <{{next}}/removed
  cp -RP --preserve=mode {{next}}/files/. .
done
