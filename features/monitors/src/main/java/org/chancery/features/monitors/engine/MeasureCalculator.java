package org.chancery.features.monitors.engine;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.features.accounts.BookService.Kind;
import org.chancery.features.accounts.BookService.Transfer;
import org.chancery.features.accounts.engine.TransferRepository.Side;
import org.chancery.features.alerts.AlertService;

/** Computes one candidate's measures on demand, and remembers which transfers each has used. */
final class MeasureCalculator {

    private static final int MAX_TEXT_LENGTH = 300;

    private final Monitor monitor;
    private final MonitorData data;
    private final Candidate candidate;
    private final ZoneId zone;
    private final Map<String, Object> values;
    private final Map<String, List<Transfer>> used = new HashMap<>();
    private final Map<List<Object>, List<Transfer>> windows = new HashMap<>();

    MeasureCalculator(Monitor monitor, MonitorData data, Candidate candidate, ZoneId zone) {
        this.zone = zone;
        this.monitor = monitor;
        this.data = data;
        this.candidate = candidate;
        this.values = candidate.inputs();
    }

    /** Returns an input or a measure; null if it has no value. */
    Object get(String name) {
        if (!values.containsKey(name) && monitor.measures().containsKey(name)) {
            Object value = switch (monitor.measures().get(name)) {
                case Measure.Field field -> data.findField(field.register(), get(field.key()), field.field());
                case Measure.Distance distance -> distance(distance);
                case Measure.Balance balance ->
                    sum(complete(name, window(Side.TO, Instant.EPOCH)))
                            .subtract(sum(complete(name, window(Side.FROM, Instant.EPOCH))));
                case Measure.Window window -> aggregate(name, window);
            };
            values.put(name, value);
        }
        return CaseValues.normalize(values.get(name));
    }

    /** Returns the inputs, these measures and the keys that they use, as text in the order of their declaration. */
    Map<String, String> describe(Set<String> names) {
        Set<String> shown = new HashSet<>(names);
        List<String> measures = new ArrayList<>(monitor.measures().keySet());
        measures.reversed().stream()
                .filter(shown::contains)
                .forEach(name -> shown.addAll(monitor.measures().get(name).keys()));
        measures.retainAll(shown);
        Map<String, String> texts = new LinkedHashMap<>();
        Stream.concat(monitor.watch().inputs().keySet().stream().sorted(), measures.stream())
                .forEach(name -> {
                    String text = get(name) instanceof List<?> items
                            ? items.stream().map(CaseValues::toText).collect(Collectors.joining(", "))
                            : CaseValues.toText(get(name));
                    texts.put(
                            name,
                            text.codePoints()
                                    .limit(MAX_TEXT_LENGTH)
                                    .mapToObj(Character::toString)
                                    .collect(Collectors.joining()));
                });
        return texts;
    }

    /** Returns the candidate's transfers and the newest of those behind these measures, oldest first. */
    List<String> findTransferIds(Set<String> names) {
        Stream<Transfer> measured = names.stream()
                .flatMap(name -> used.getOrDefault(name, List.of()).stream())
                .sorted(Comparator.comparing(Transfer::position).reversed());
        return Stream.concat(candidate.transfers().stream(), measured)
                .distinct()
                .limit(AlertService.MAX_MEMBERS)
                .sorted(Comparator.comparing(Transfer::position))
                .map(Transfer::id)
                .toList();
    }

    private Object aggregate(String name, Measure.Window measure) {
        List<Transfer> window = window(measure.side(), startOf(measure));
        List<Transfer> matching =
                window.stream().filter(transfer -> matches(measure, transfer)).toList();
        boolean newestOnly =
                Set.of(Measure.Aggregate.LAST, Measure.Aggregate.DAYS_SINCE).contains(measure.aggregate());
        if (!newestOnly || matching.isEmpty()) {
            complete(name, window);
        }
        Optional<Transfer> newest = matching.stream().findFirst();
        used.put(name, newestOnly ? newest.stream().toList() : matching);
        return switch (measure.aggregate()) {
            case SUM -> sum(matching);
            case COUNT -> matching.size();
            case MAX ->
                matching.stream().map(Transfer::amount).reduce(BigDecimal::max).orElse(null);
            case DISTINCT ->
                matching.stream()
                        .map(transfer -> attribute(transfer, measure.attribute()))
                        .distinct()
                        .count();
            case LAST -> newest.map(Transfer::amount).orElse(null);
            case DAYS_SINCE -> newest.map(candidate::daysSince).orElse(null);
        };
    }

    private Instant startOf(Measure.Window measure) {
        if (measure.thisMonth()) {
            return LocalDate.ofInstant(candidate.at(), zone)
                    .withDayOfMonth(1)
                    .atStartOfDay(zone)
                    .toInstant();
        }
        return measure.days() == 0 ? Instant.EPOCH : candidate.at().minus(Duration.ofDays(measure.days()));
    }

    private List<Transfer> window(Side side, Instant start) {
        return windows.computeIfAbsent(
                List.of(side, start),
                key -> data.findTransfers(
                        side, candidate.subject(), start, candidate.horizon(), MonitorData.MAX_WINDOW + 1));
    }

    private static List<Transfer> complete(String name, List<Transfer> window) {
        MonitorValidator.require(window.size() <= MonitorData.MAX_WINDOW, "monitor.window", name);
        return window;
    }

    private boolean matches(Measure.Window measure, Transfer transfer) {
        return transfer.kind() != Kind.REVERSAL
                && measure.below()
                        .map(limit -> transfer.amount().compareTo(limit) < 0)
                        .orElse(true)
                && MonitorData.hasType(attribute(transfer, "counterparty"), measure.with())
                && candidate.transfers().stream()
                        .limit(1)
                        .allMatch(evaluated -> MonitorData.areSimilar(transfer, evaluated, measure.tolerance())
                                && measure.same().stream()
                                        .allMatch(name ->
                                                attribute(transfer, name).equals(attribute(evaluated, name))));
    }

    private String attribute(Transfer transfer, String name) {
        return switch (name) {
            case "purpose" -> transfer.purpose();
            case "reference" -> transfer.reference();
            default -> transfer.from().equals(candidate.subject()) ? transfer.to() : transfer.from();
        };
    }

    private static BigDecimal sum(List<Transfer> transfers) {
        return transfers.stream().map(Transfer::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private Integer distance(Measure.Distance measure) {
        Map<Object, Integer> one = reach(measure, get(measure.from()));
        return reach(measure, get(measure.to())).entrySet().stream()
                .filter(other -> one.containsKey(other.getKey()))
                .map(other -> other.getValue() + one.get(other.getKey()))
                .filter(hops -> hops <= measure.hops())
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    /** Returns the keys that references lead to, each with its number of hops. */
    private Map<Object, Integer> reach(Measure.Distance measure, Object start) {
        Map<Object, Integer> reached = new HashMap<>();
        List<Object> level = Stream.ofNullable(start).toList();
        for (int hops = 0; !level.isEmpty(); hops++) {
            for (Object key : level) {
                reached.putIfAbsent(key, hops);
            }
            level = hops == measure.hops()
                    ? List.of()
                    : level.stream()
                            .flatMap(key -> measure.fields().stream()
                                    .map(field -> data.findField(measure.register(), key, field)))
                            .filter(key -> key != null && !reached.containsKey(key))
                            .toList();
        }
        return reached;
    }
}
