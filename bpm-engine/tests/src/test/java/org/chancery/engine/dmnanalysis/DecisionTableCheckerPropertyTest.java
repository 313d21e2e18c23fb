package org.chancery.engine.dmnanalysis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.workbench.ModelCheckService.Result;
import org.chancery.engine.expression.DmnDecision;
import org.chancery.engine.expression.DmnModel;
import org.chancery.engine.expression.FeelEnvironment;
import org.chancery.engine.expression.FeelExpression;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.Test;

/** Compares the analysis of random tables with the real decision engine's results for every distinct input. */
class DecisionTableCheckerPropertyTest {

    private static final List<String> POLICIES =
            List.of("UNIQUE", "ANY", "FIRST", "RULE ORDER", "COLLECT", "COLLECT:SUM", "COLLECT:MIN", "COLLECT:MAX");

    /** @param values samples from every interval between the constants */
    private record Type(String head, boolean ordered, List<String> constants, List<?> values) {}

    private static final List<Type> TYPES = List.of(
            new Type("boolean", false, List.of("true", "false"), List.of(true, false)),
            new Type("integer", true, List.of("-1", "0", "1.5", "3"), List.of(-2, -1, 0, 1, 2, 3, 4)),
            new Type("integer;[0..3]", true, List.of("0", "1", "3"), List.of(0, 1, 2, 3)),
            new Type("number", true, List.of("-1", "0", "0.5"), List.of(-9.0, -1.0, -0.1, 0.0, 0.4, 0.5, 0.6)),
            new Type("string", false, List.of("\"a\"", "\"b\""), List.of("a", "b", "z")),
            new Type("string", true, List.of("\"b\"", "\"d\""), List.of("a", "b", "c", "d", "e")),
            new Type("string;\"a\",\"b\",\"c\"", false, List.of("\"a\"", "\"b\"", "\"c\""), List.of("a", "b", "c")),
            new Type(
                    "",
                    true,
                    List.of("date(\"2027-01-02\")", "date(\"2027-01-03\")", "date(\"2027-01-05\")"),
                    IntStream.rangeClosed(1, 6)
                            .mapToObj(day -> LocalDate.of(2027, 1, day))
                            .toList()),
            new Type(
                    "date",
                    true,
                    List.of("date and time(\"2027-01-02T00:00:00\")", "date and time(\"2027-01-04T00:00:00\")"),
                    IntStream.rangeClosed(1, 5)
                            .mapToObj(day -> LocalDateTime.of(2027, 1, day, 0, 0))
                            .toList()));

    @Test
    void analysisFindsWhatTryingEveryInputFinds() {
        long first = TestSeed.get();
        Set<String> unseen = new TreeSet<>(Set.of(
                "table.gap", "table.overlap", "table.disagree", "table.never", "table.shadowed", "table.subsumed"));
        for (int i = 0; i < Integer.getInteger("tables", 60) || (!unseen.isEmpty() && i < 1_000); i++) {
            new RandomTable(first + i).compare().forEach(unseen::remove);
        }
        assertThat(unseen).isEmpty();
    }

    @Test
    void trueWithinNotIsAValue() {
        String file = DecisionTableBuilder.table("FIRST", "v;boolean | result", List.of("not(true)|1"));
        assertThat(evaluate(parse(file), Map.of("v", false))).containsExactly(1);
        assertThat(DecisionTableBuilder.check(file).errors()).isEmpty();
    }

    @Test
    void exampleForADateColumnWithoutConstantsIsADate() {
        String file = DecisionTableBuilder.table("UNIQUE", "v;date | result", List.of("-|0", "-|1"));
        assertThat(DecisionTableBuilder.check(file).errors())
                .extracting(finding -> finding.details().get("example"))
                .containsExactly("v = date(\"1970-01-01\")");
    }

    private static List<Integer> evaluate(DmnDecision decision, Map<String, Object> input) {
        return decision.evaluate(new FeelEnvironment(input::get, ZoneOffset.UTC, units -> {})).rows().stream()
                .map(row -> ((Number) row.get("result")).intValue())
                .toList();
    }

    private static final class RandomTable {
        private final Random random;
        private final String policy;
        private final List<Type> types;
        private final String head;
        private final List<String> conditions = new ArrayList<>();
        private final List<Integer> results = new ArrayList<>();
        private final DmnDecision numbering;
        private final String description;

        RandomTable(long seed) {
            random = new Random(seed * 0x9E3779B97F4A7C15L);
            policy = pick(POLICIES);
            types = Stream.generate(() -> pick(TYPES))
                    .limit(1 + random.nextInt(2))
                    .toList();
            head = IntStream.range(0, types.size())
                            .mapToObj(i -> "v" + i + ";" + types.get(i).head() + "|")
                            .collect(Collectors.joining())
                    + "result;integer";
            for (int rows = 2 + random.nextInt(4); rows > 0; rows--) {
                conditions.add(
                        types.stream().map(type -> randomCell(type) + "|").collect(Collectors.joining()));
                results.add(random.nextInt(2));
            }
            numbering = parse(DecisionTableBuilder.table(
                    "RULE ORDER",
                    head,
                    rows().mapToObj(row -> conditions.get(row) + row).toList()));
            description = "seed " + seed + ": " + policy + " " + head + " " + conditions + " " + results;
        }

        /** @return the codes that were found */
        List<String> compare() {
            String file = DecisionTableBuilder.table(
                    policy,
                    head,
                    rows().mapToObj(row -> conditions.get(row) + results.get(row))
                            .toList());
            Result verdict = DecisionTableBuilder.check(file);
            List<Finding> found = Stream.concat(verdict.errors().stream(), verdict.warnings().stream())
                    .toList();
            List<Map<String, Object>> inputs = inputs();
            List<List<Integer>> hits = inputs.stream().map(this::matchingRows).toList();
            boolean exclusive = List.of("UNIQUE", "ANY").contains(policy);
            DmnDecision real = exclusive ? parse(file) : numbering;

            assertThat(!verdict.errors().isEmpty())
                    .as("fails a case; %s", description)
                    .isEqualTo(exclusive && inputs.stream().anyMatch(input -> violatesHitPolicy(real, input)));
            assertThat(reportedRows(found, "table.overlap|table.disagree"))
                    .as("overlaps; %s", description)
                    .isEqualTo(rows().filter(row -> hits.stream().anyMatch(hit -> hasConflict(row, hit)))
                            .boxed()
                            .toList());
            assertThat(found.stream().anyMatch(finding -> finding.code().equals("table.gap")))
                    .as("gap; %s", description)
                    .isEqualTo(hits.contains(List.of()));
            assertThat(reportedRows(found, "table.never|table.shadowed|table.subsumed"))
                    .as("idle rows; %s", description)
                    .isEqualTo(redundantRows(hits));
            found.stream()
                    .filter(finding -> finding.details().containsKey("example"))
                    .forEach(finding -> verifyExample(real, finding));
            return found.stream().map(Finding::code).toList();
        }

        private void verifyExample(DmnDecision real, Finding finding) {
            String context = "{" + finding.details().get("example").toString().replace(" = ", ": ") + "}";
            Map<String, Object> input = new HashMap<>();
            ((Map<?, ?>) FeelExpression.parse(context).evaluate(name -> null, ZoneOffset.UTC))
                    .forEach((name, value) -> input.put(name.toString(), value));
            assertThat(
                            finding.code().equals("table.gap")
                                    ? matchingRows(input).isEmpty()
                                    : violatesHitPolicy(real, input))
                    .as("%s; %s", finding, description)
                    .isTrue();
        }

        private boolean hasConflict(int row, List<Integer> hit) {
            return hit.contains(row)
                    && hit.stream()
                            .filter(other -> other < row)
                            .anyMatch(other -> policy.equals("UNIQUE")
                                    || (policy.equals("ANY")
                                            && !results.get(other).equals(results.get(row))));
        }

        /** Finds redundant rows by removing, from the last one up, each row that affects no result. */
        private List<Integer> redundantRows(List<List<Integer>> hits) {
            Set<Integer> gone = new TreeSet<>();
            for (int row = conditions.size() - 1; row >= 0; row--) {
                List<Object> before =
                        hits.stream().map(hit -> outcome(hit, gone)).toList();
                gone.add(row);
                if (!before.equals(hits.stream().map(hit -> outcome(hit, gone)).toList())) {
                    gone.remove(row);
                }
            }
            return List.copyOf(gone);
        }

        private Object outcome(List<Integer> hit, Set<Integer> gone) {
            Stream<Integer> left = hit.stream().filter(row -> !gone.contains(row));
            return switch (policy) {
                case "FIRST" -> left.findFirst();
                case "ANY" -> left.map(results::get).collect(Collectors.toSet());
                case "COLLECT:MIN" -> left.map(results::get).min(Integer::compare);
                case "COLLECT:MAX" -> left.map(results::get).max(Integer::compare);
                default -> left.toList();
            };
        }

        private List<Map<String, Object>> inputs() {
            List<Map<String, Object>> inputs = List.of(Map.of());
            for (int i = 0; i < types.size(); i++) {
                int column = i;
                List<Object> values = new ArrayList<>(types.get(i).values());
                if (conditions.stream().anyMatch(row -> row.split("\\|")[column].contains("null"))) {
                    values.add(null);
                }
                inputs = inputs.stream()
                        .flatMap(input -> values.stream().map(value -> {
                            Map<String, Object> longer = new HashMap<>(input);
                            longer.put("v" + column, value);
                            return longer;
                        }))
                        .toList();
            }
            return inputs;
        }

        private List<Integer> matchingRows(Map<String, Object> input) {
            return evaluate(numbering, input);
        }

        private String randomCell(Type type) {
            if (random.nextInt(5) == 0) {
                return "-";
            }
            String tests = Stream.generate(() -> randomUnaryTest(type))
                    .limit(1 + random.nextInt(2))
                    .collect(Collectors.joining(","));
            return random.nextInt(4) == 0 ? "not(" + tests + ")" : tests;
        }

        private String randomUnaryTest(Type type) {
            String constant = pick(type.constants());
            return switch (random.nextInt(type.ordered() ? 20 : 8)) {
                case 0 -> "null";
                case 1 -> "[" + constant + "," + pick(type.constants()) + "]";
                case 2, 3, 4, 5, 6, 7 -> constant;
                case 8, 9, 10, 11, 12, 13, 14 -> pick(List.of("<", "<=", ">", ">=")) + constant;
                default ->
                    pick(List.of("[", "(", "]")) + constant + ".." + pick(type.constants()) + pick(List.of("]", ")"));
            };
        }

        private IntStream rows() {
            return IntStream.range(0, conditions.size());
        }

        private <T> T pick(List<T> of) {
            return of.get(random.nextInt(of.size()));
        }
    }

    private static List<Integer> reportedRows(List<Finding> found, String codes) {
        return found.stream()
                .filter(finding -> finding.code().matches(codes))
                .map(finding -> Integer.parseInt(finding.element().substring(1)) - 1)
                .toList();
    }

    private static boolean violatesHitPolicy(DmnDecision decision, Map<String, Object> input) {
        try {
            evaluate(decision, input);
            return false;
        } catch (EngineException violated) {
            assertThat(violated.code()).isEqualTo("model.hit-policy");
            return true;
        }
    }

    private static DmnDecision parse(String file) {
        return DmnModel.parse(file.getBytes(StandardCharsets.UTF_8)).decisions().get("d");
    }
}
