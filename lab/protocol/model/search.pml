/* Not part of the protocol: what both models need for searches and trails. */

#define Named(key, value) printf(key); printm(value)

#ifdef RANDOM
inline configure() { skip }
inline witness() { skip }
#else
c_decl { extern char *getenv(const char *); static int witnessing; static char met[1 << 22]; }

/* One compiled verifier serves all searches. */
inline configure() {
  c_code { now.off = atoi(getenv("OFF")); witnessing = getenv("WITNESSES") != 0; }
}

/* Writes a trail to the first step of each kind in each situation, as far as the parts tell. */
inline witness() {
  c_code {
    if (witnessing) {
      int parts[] = { WITNESS_PARTS };
      unsigned key = 0, n;
      for (n = 0; n < sizeof parts / sizeof *parts; n++) key = (key + parts[n]) * 2654435761u;
      if (!met[key >> 10]) { met[key >> 10] = 1; uerror("witness"); }
    }
  }
}
#endif
