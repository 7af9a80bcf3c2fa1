// Variables with which Go spends less time on its standard library, which each test compiles anew.
export const quickGo = { GOFLAGS: "'-gcflags=all=-N -l -dwarf=false'", GOGC: "400" };
