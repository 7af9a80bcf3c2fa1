# Leaves a mark unless the setup had an effect that no layer holds: a process that still runs, a
# temporary file, or a change to .git. The caches of known tools do not count.
  others() {
    for p in /proc/[0-9]*; do case ${p#/proc/} in 1|$$) ;; *) return 0;; esac; done; false
  }
  for _ in 1 2 3 4 5 6 7 8 9 10; do others && sleep 0.1; done
  others && exit 0
  ls -A /tmp /dev/shm | grep -qvE \
    '^$|^/.*:$|^(node|v8)-compile-cache|^(hsperfdata_|yarn--|tsx-|(node-)?jiti$)' && exit
  [ ! -d {{insideGit}} ] ||
    diff -rq -x index {{insideGit}}/checkout/.git .git >/dev/null 2>&1 || exit 0
  mkdir /tmp/quorum-contained
