// The runtime of a comparison script: `show` prints one row.
package main

import ("fmt"; "os"; "reflect"; "sort"; "strings")

type quorumText string
type quorumValues []any

var quorumCount, quorumOut, quorumSkip = 0, os.Stdout, os.Getenv("QUORUM_SKIP")

func main() { quorumScript(); quorumSay("end", "") }

func values(all ...any) any {
  if len(all) == 1 { return all[0] }
  return quorumValues(all)
}

func show(label string, call func() any) {
  quorumCount++
  if strings.Contains(quorumSkip, fmt.Sprintf(",%d,", quorumCount)) { return }
  quorumCollectMarkers(0)
  defer quorumCollectMarkers(quorumCount)
  quorumSay("input", label)
  defer func() {
    if cause := recover(); cause != nil { quorumSay("result", fmt.Sprint("panics: ", cause)) }
  }()
  quorumSay("result", quorumLiteral(reflect.ValueOf(call()), map[uintptr]bool{}, 0))
}

// Collects the markers of coverage that ran.
func quorumCollectMarkers(number int) {
  hook := os.Getenv("QUORUM_AT_ROW")
  if hook == "" { return }
  words := []string{"sh", "-c", hook, "sh", fmt.Sprint(number)}
  streams := &os.ProcAttr{Files: []*os.File{os.Stdin, quorumOut, quorumOut}}
  if shell, err := os.StartProcess("/bin/sh", words, streams); err == nil { shell.Wait() }
}

func quorumSay(kind, text string) {
  var json strings.Builder
  for _, r := range text {
    if r < 32 || r == '"' || r == '\\' { fmt.Fprintf(&json, "\\u%04x", r); continue }
    json.WriteRune(r)
  }
  fmt.Fprintf(quorumOut, "{{mark}}%s \"%s\"\n", kind, json.String())
}

func quorumLiteral(v reflect.Value, above map[uintptr]bool, depth int) string {
  inner := func(one reflect.Value) string { return quorumLiteral(one, above, depth+1) }
  if depth > 40 { return "..." }
  switch v.Kind() {
  case reflect.Invalid: return "nil"
  case reflect.Interface: return inner(v.Elem())
  case reflect.Ptr, reflect.Map, reflect.Slice, reflect.Func, reflect.Chan:
    if v.IsNil() { return "nil" }
  }
  var parts, private []string
  if v.CanInterface() {
    switch one := v.Interface().(type) {
    case quorumText: return string(one)
    case quorumValues:
      for i := range one { parts = append(parts, inner(v.Index(i))) }
      return "(" + strings.Join(parts, ", ") + ")"
    case error: return fmt.Sprintf("error(%q)", one.Error())
    case fmt.Stringer: return fmt.Sprintf("%T(%q)", one, one.String())
    case []byte: return fmt.Sprintf("[]byte(%q)", one)
    }
  }
  switch v.Kind() {
  case reflect.String: return fmt.Sprintf("%q", v.String())
  case reflect.Func, reflect.Chan, reflect.UnsafePointer: return v.Type().String()
  case reflect.Ptr:
    if above[v.Pointer()] { return "..." }
    above[v.Pointer()] = true
    defer delete(above, v.Pointer())
    return "&" + inner(v.Elem())
  case reflect.Slice, reflect.Array:
    for i := 0; i < v.Len(); i++ { parts = append(parts, inner(v.Index(i))) }
    return "[" + strings.Join(parts, ", ") + "]"
  case reflect.Map:
    for _, key := range v.MapKeys() {
      parts = append(parts, inner(key)+": "+inner(v.MapIndex(key)))
    }
    sort.Strings(parts)
  case reflect.Struct:
    for i := 0; i < v.NumField(); i++ {
      field, list := v.Type().Field(i), &private
      if field.IsExported() { list = &parts }
      *list = append(*list, field.Name+": "+inner(v.Field(i)))
    }
    if parts == nil { parts = private }
  default: return fmt.Sprint(v)
  }
  return v.Type().Name() + "{" + strings.Join(parts, ", ") + "}"
}
