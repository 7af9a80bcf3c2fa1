struct QuorumText(&'static str);
impl std::fmt::Debug for QuorumText {
  fn fmt(&self, f: &mut std::fmt::Formatter) -> std::fmt::Result { f.write_str(self.0) }
}

fn main() { script(); quorum_say("end", "") }

fn quorum_say(kind: &str, text: &str) {
  let json: String = text.chars().map(|c| {
    if c < ' ' || c == '"' || c == '\\' { format!("\\u{:04x}", c as u32) } else { c.to_string() }
  }).collect();
  println!("{{mark}}{} \"{}\"", kind, json);
}

// Collects the markers of coverage that ran.
fn quorum_collect_markers(row: usize) {
  if let Ok(hook) = std::env::var("QUORUM_AT_ROW") {
    let _ = std::process::Command::new("/bin/sh").args(["-c", &hook, "sh", &row.to_string()]).status();
  }
}

// Joins the lines of {:#?}, sorting maps and sets, whose order changes from run to run.
fn quorum_join(lines: &mut std::str::Lines, sorted: bool) -> (String, String) {
  let (mut items, mut closing) = (Vec::new(), String::new());
  while let Some(line) = lines.next() {
    let mut item = line.trim().to_string();
    if item.starts_with([')', ']', '}']) { closing = item; break; }
    while item.ends_with(['(', '[', '{']) {
      let (inner, end) = quorum_join(lines, item == "{" || item.ends_with(": {"));
      item = item + &inner + &end;
      if end.is_empty() { break; }
    }
    items.push(item.trim_end_matches(',').to_string());
  }
  if sorted { items.sort(); }
  (items.join(", "), closing)
}

fn show<T: std::fmt::Debug>(label: impl std::fmt::Display, call: impl FnOnce() -> T) {
  use std::{panic, sync::atomic::{AtomicUsize, Ordering}};
  static NEXT: AtomicUsize = AtomicUsize::new(1);
  let row = NEXT.fetch_add(1, Ordering::SeqCst);
  let number = format!(",{},", row);
  if std::env::var("QUORUM_SKIP").unwrap_or_default().contains(&number) { return; }
  quorum_collect_markers(0);
  quorum_say("input", &label.to_string());
  panic::set_hook(Box::new(|_| {}));
  let outcome = panic::catch_unwind(panic::AssertUnwindSafe(|| format!("{:#?}", call())));
  drop(panic::take_hook());
  quorum_collect_markers(row);
  quorum_say("result", &match outcome {
    Ok(text) if !text.contains('\n') => text,
    Ok(text) => quorum_join(&mut text.lines(), false).0,
    Err(cause) => format!("panics: {}", cause.downcast_ref::<String>().map(String::as_str)
      .or(cause.downcast_ref::<&str>().copied()).unwrap_or("")),
  });
}
