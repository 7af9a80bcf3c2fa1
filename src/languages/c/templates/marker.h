#ifndef DECLARE_HELPER
#define DECLARE_HELPER(id, file) int quorum##id __attribute__((unused)) = HELPER(id, file)
#ifdef DECLARE_HELPER
extern int HELPERCreate(const char *, unsigned) __asm__("mkdir");
extern int *HELPERErrno(void) __asm__("__errno_location");
int HELPER(int, const char *) __attribute__((weak, visibility("hidden")));
int HELPER(int id, const char *file) {
  static int seen[COUNT];
  if (!__atomic_load_n(&seen[id], __ATOMIC_RELAXED)) {
    int saved = *HELPERErrno();
    HELPERCreate(file, 0700);
    *HELPERErrno() = saved;
    __atomic_store_n(&seen[id], 1, __ATOMIC_RELAXED);
  }
  return 0;
}
#endif
#endif
#line 1
