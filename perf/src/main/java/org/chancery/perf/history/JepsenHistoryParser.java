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
public final class JepsenHistoryParser {

    private static final Pattern MAP = Pattern.compile("\\{[^{}]*:process[^{}]*}");
    private static final Pattern MEMBER =
            Pattern.compile(":(process|type|f|key|value) (\"[^\"]*\"|\\[[^]]*]|[^\\s,}\\]]+)");
    private static final Pattern LOG_LINE = Pattern.compile("jepsen\\.util - (\\d+)\\s+:(\\w+)\\s+:(\\w+)\\s+(.+)");
    private static final Map<String, RegisterModel.Kind> KINDS = Map.of(
            "read", RegisterModel.Kind.READ,
            "get", RegisterModel.Kind.READ,
            "write", RegisterModel.Kind.WRITE,
            "put", RegisterModel.Kind.WRITE,
            "append", RegisterModel.Kind.APPEND,
            "cas", RegisterModel.Kind.REPLACE);

    private final Map<String, Event> pending = new LinkedHashMap<>();
    private final Map<String, List<HistoryOperation<RegisterModel.Call, String>>> histories = new LinkedHashMap<>();
    private long now;

    private JepsenHistoryParser() {}

    /** @param logged whether a failed compare-and-set means a value mismatch, as in the etcd logs */
    private record Event(String process, String type, String f, String key, String value, boolean logged, long at) {}

    /** Returns the history of each register by key. A register without a key uses the empty string. */
    public static Map<String, List<HistoryOperation<RegisterModel.Call, String>>> parse(String text) {
        JepsenHistoryParser parser = new JepsenHistoryParser();
        text.lines().filter(line -> !line.strip().startsWith(";")).forEach(parser::parseLine);
        parser.pending.values().forEach(parser::addIndeterminate);
        return parser.histories;
    }

    private void parseLine(String line) {
        Matcher logged = LOG_LINE.matcher(line);
        if (logged.find()) {
            accept(new Event(logged.group(1), logged.group(2), logged.group(3), "", logged.group(4), true, now++));
        }
        Matcher map = MAP.matcher(line);
        while (map.find()) {
            Map<String, String> members = new LinkedHashMap<>();
            Matcher member = MEMBER.matcher(map.group());
            while (member.find()) {
                members.put(member.group(1), member.group(2).replaceAll("^[:\"]|\"$", ""));
            }
            accept(new Event(
                    members.get("process"),
                    members.get("type"),
                    members.get("f"),
                    members.getOrDefault("key", ""),
                    members.getOrDefault("value", RegisterModel.NIL),
                    false,
                    now++));
        }
    }

    private void accept(Event event) {
        if (!KINDS.containsKey(event.f)) {
            return; // a fault injection event
        }
        if (event.type.equals("invoke")) {
            pending.put(event.process, event);
            return;
        }
        Event call = pending.remove(event.process);
        switch (event.type) {
            case "ok" -> addCompleted(call, event, responseOf(event));
            case "fail" -> {
                if (event.logged && event.f.equals("cas")) {
                    addCompleted(call, event, RegisterModel.MISMATCH);
                }
            }
            default -> addIndeterminate(call);
        }
    }

    private static String responseOf(Event event) {
        if (KINDS.get(event.f) != RegisterModel.Kind.READ) {
            return RegisterModel.OK;
        }
        return event.value.isEmpty() ? RegisterModel.NIL : event.value;
    }

    private void addCompleted(Event call, Event event, String response) {
        add(call, new HistoryOperation<>(call.process, toCall(call), Optional.of(response), call.at, event.at));
    }

    private void addIndeterminate(Event call) {
        if (KINDS.get(call.f) != RegisterModel.Kind.READ) {
            add(call, HistoryOperation.unknown(call.process, toCall(call), call.at));
        }
    }

    private void add(Event call, HistoryOperation<RegisterModel.Call, String> operation) {
        histories.computeIfAbsent(call.key, key -> new ArrayList<>()).add(operation);
    }

    private static RegisterModel.Call toCall(Event call) {
        RegisterModel.Kind kind = KINDS.get(call.f);
        return new RegisterModel.Call(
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
