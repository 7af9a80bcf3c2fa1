/* Runs one C or C++ call, and writes its value or exception to a file. */
#pragma GCC system_header
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static FILE *quorum_file;
static void quorum_call(void);

static void quorum_bytes(const char *text, size_t length) {
  size_t i;
  fputc('"', quorum_file);
  for (i = 0; i < length; i++) {
    unsigned char c = text[i];
    fprintf(quorum_file, c < 32 || c > 126 ? "\\x%02x" : c == '"' || c == '\\' ? "\\%c" : "%c", c);
  }
  fputc('"', quorum_file);
}
static void quorum_pointer(const void *value) { fputs(value ? "a pointer" : "NULL", quorum_file); }
static void quorum_text(const char *value) {
  if (value) quorum_bytes(value, strlen(value));
  else quorum_pointer(value);
}

#ifndef __cplusplus

static void quorum_signed(long long value) { fprintf(quorum_file, "%lld", value); }
static void quorum_unsigned(unsigned long long value) { fprintf(quorum_file, "%llu", value); }
static void quorum_real(double value) { fprintf(quorum_file, "%.17g", value); }

/* The conditional promotes small integers to int. */
#define quorum_show(value) _Generic(1 ? value : value, \
  char *: quorum_text, const char *: quorum_text, \
  int: quorum_signed, long: quorum_signed, long long: quorum_signed, \
  unsigned: quorum_unsigned, unsigned long: quorum_unsigned, unsigned long long: quorum_unsigned, \
  float: quorum_real, double: quorum_real, long double: quorum_real, \
  default: quorum_pointer)(value)
#define quorum_run quorum_call

#else

#include <cxxabi.h>
#include <sstream>
#include <typeinfo>

template <class T> void quorum_show(const T &value);
template <class T> void quorum_show(T *value) { quorum_pointer(value); }
static void quorum_show(char *value) { quorum_text(value); }
static void quorum_show(const char *value) { quorum_text(value); }
static void quorum_show(const std::string &value) { quorum_bytes(value.data(), value.size()); }
template <class A, class B> void quorum_show(const std::pair<A, B> &value) {
  quorum_show(value.first);
  fputs(": ", quorum_file);
  quorum_show(value.second);
}

/* The second parameter prefers a type's own operator<< to the other forms. */
template <class T>
auto quorum_write(const T &value, int) -> decltype(void(std::declval<std::ostream &>() << value)) {
  std::ostringstream text;
  text.precision(17);
  text << std::boolalpha << value;
  fputs(text.str().c_str(), quorum_file);
}
template <class T> auto quorum_write(const T &value, long) -> decltype(void(value.begin())) {
  int count = 0;
  fputs("[", quorum_file);
  for (const auto &item : value) {
    if (count++) fputs(", ", quorum_file);
    quorum_show(item);
  }
  fputs("]", quorum_file);
}
template <class T> auto quorum_write(const T &value, long) -> decltype(void(value.has_value())) {
  if (value.has_value()) quorum_show(*value);
  else fputs("no value", quorum_file);
}
template <class T> void quorum_show(const T &value) { quorum_write(value, 0); }

static void quorum_run() {
  try {
    quorum_call();
  } catch (const std::exception &error) {
    const char *name = abi::__cxa_demangle(typeid(error).name(), 0, 0, 0);
    fprintf(quorum_file, "throws %s: %s", name, error.what());
  }
}

#endif

int main(int count, char **args) {
  quorum_file = fopen(args[count - 1], "w");
  quorum_run();
  return fclose(quorum_file);
}
