// Runs one Java call, and writes its value or exception to a file.
package quorum;

import java.lang.reflect.Array;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.StringJoiner;
import java.util.stream.BaseStream;

public abstract class Show {
  private static String result = "";

  protected abstract void quorumCall() throws Throwable;

  protected static void quorumShow(Object value) {
    result = describe(value);
  }

  private static String describe(Object value) {
    if (value == null) return "null";
    if (value instanceof CharSequence) {
      return '"' + value.toString().replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
    StringJoiner items = new StringJoiner(", ", "[", "]");
    if (value.getClass().isArray()) {
      for (int i = 0; i < Array.getLength(value); i++) items.add(describe(Array.get(value, i)));
    } else if (value instanceof java.util.Collection) {
      for (Object item : (Iterable<?>) value) items.add(describe(item));
    } else if (value instanceof BaseStream) {
      ((BaseStream<?, ?>) value).iterator().forEachRemaining(item -> items.add(describe(item)));
    } else {
      // An identity hash is the same in two runs, but changes with unrelated code.
      return value.toString().replaceAll("(?<=\\w)@[0-9a-f]{5,8}\\b", "");
    }
    return items.toString();
  }

  public static void main(String[] args) throws Exception {
    try {
      ((Show) Class.forName(args[0]).newInstance()).quorumCall();
    } catch (Throwable error) {
      String message = error.getMessage();
      result = "throws " + error.getClass().getSimpleName();
      if (message != null) result += ": " + message;
    }
    Files.write(Paths.get(args[1]), result.getBytes("UTF-8"));
    System.out.flush();
    System.exit(0);
  }
}
