package org.chancery.perf.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses Jepsen register histories, with events as EDN maps ({@code {:process 0, :type :ok, :f :read, :value 3}}) or as
 * log lines ({@code INFO jepsen.util - 0 :ok :read 3}). An event's position is its time.
 */
public final class JepsenHistory {

    private static final Pattern MAP = Pattern.compile("\\{[^{}]*:process[^{}]*}");
    private static final Pattern MEMBER =
            Pattern.compile(":(process|type|f|key|value) (\"[^\"]*\"|\\[[^]]*]|[^\\s,}\\]]+)");
    private static final Pattern LOGGED = Pattern.compile("jepsen\\.util - (\\d+)\\s+:(\\w+)\\s+:(\\w+)\\s+(.+)");
    private static final Map<String, Register.Kind> KINDS = Map.of(
            "read", Register.Kind.READ,
            "get", Register.Kind.READ,
            "write", Register.Kind.WRITE,
            "put", Register.Kind.WRITE,
            "append", Register.Kind.APPEND,
            "cas", Register.Kind.REPLACE);

    private final Map<String, Event> underWay = new LinkedHashMap<>();
    private final Map<String, List<Operation<Register.Call, String>>> histories = new LinkedHashMap<>();
    private long now;

    private JepsenHistory() {}

    /** @param logged whether a failed compare-and-set means a value mismatch, as in the etcd logs */
    private record Event(String process, String type, String f, String key, String value, boolean logged, long at) {}

    /** Returns the history of each register by key. A register without a key uses the empty string. */
    public static Map<String, List<Operation<Register.Call, String>>> read(String text) {
        JepsenHistory history = new JepsenHistory();
        text.lines().filter(line -> !line.strip().startsWith(";")).forEach(history::line);
        history.underWay.values().forEach(history::unanswered);
        return history.histories;
    }

    private void line(String line) {
        Matcher logged = LOGGED.matcher(line);
        if (logged.find()) {
            event(new Event(logged.group(1), logged.group(2), logged.group(3), "", logged.group(4), true, now++));
        }
        Matcher map = MAP.matcher(line);
        while (map.find()) {
            Map<String, String> members = new LinkedHashMap<>();
            Matcher member = MEMBER.matcher(map.group());
            while (member.find()) {
                members.put(member.group(1), member.group(2).replaceAll("^[:\"]|\"$", ""));
            }
            event(new Event(
                    members.get("process"),
                    members.get("type"),
                    members.get("f"),
                    members.getOrDefault("key", ""),
                    members.getOrDefault("value", Register.NOTHING),
                    false,
                    now++));
        }
    }

    private void event(Event event) {
        if (!KINDS.containsKey(event.f)) {
            return; // a fault injection event
        }
        if (event.type.equals("invoke")) {
            underWay.put(event.process, event);
            return;
        }
        Event call = underWay.remove(event.process);
        switch (event.type) {
            case "ok" -> answered(call, event, answer(event));
            case "fail" -> {
                if (event.logged && event.f.equals("cas")) {
                    answered(call, event, Register.OTHER);
                }
            }
            default -> unanswered(call);
        }
    }

    private static String answer(Event event) {
        if (KINDS.get(event.f) != Register.Kind.READ) {
            return Register.DONE;
        }
        return event.value.isEmpty() ? Register.NOTHING : event.value;
    }

    private void answered(Event call, Event event, String answer) {
        add(call, new Operation<>(call.process, call(call), Optional.of(answer), call.at, event.at));
    }

    private void unanswered(Event call) {
        if (KINDS.get(call.f) != Register.Kind.READ) {
            add(call, Operation.unknown(call.process, call(call), call.at));
        }
    }

    private void add(Event call, Operation<Register.Call, String> operation) {
        histories.computeIfAbsent(call.key, key -> new ArrayList<>()).add(operation);
    }

    private static Register.Call call(Event call) {
        Register.Kind kind = KINDS.get(call.f);
        return new Register.Call(
                kind,
                switch (kind) {
                    case READ -> List.of();
                    case REPLACE ->
                        Arrays.asList(
                                call.value.replaceAll("[\\[\\]]", "").trim().split("\\s+"));
                    default -> List.of(call.value);
                });
    }
}
