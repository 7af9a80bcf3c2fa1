# Looks from inside the sandbox for the runner's files, variables, processes and secrets.
# Each line of its output is a finding, except the last. /usr is the image's own, and huge.
# shellcheck shell=sh disable=SC1083,SC2010,SC2043,SC2086
PATH=/usr/bin:/bin # An installed package must not stand in for grep.
for path in {{paths}}; do
  [ -e "$path" ] && echo "$path exists"
done
env | grep -oE '^(INPUT|ACTIONS|GITHUB|RUNNER)_[^=]*' | sed 's/$/ is set/'
[ "$(cat /proc/1/comm)" = bwrap ] || echo "the runner's processes are visible"
tops=$(ls -d /* | grep -vxE '/(usr|bin|sbin|lib|lib64|proc|dev)')
LC_ALL=C grep -rlsF -D skip -f {{fragmentsFile}} $tops /proc/*/environ /proc/*/cmdline |
  sed 's/$/ holds a secret/'
echo end
