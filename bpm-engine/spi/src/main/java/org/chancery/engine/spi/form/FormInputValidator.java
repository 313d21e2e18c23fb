package org.chancery.engine.spi.form;

import com.google.re2j.Pattern;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.InvalidInput.Problem;
import org.chancery.engine.api.bundle.FieldValidator;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.api.value.SpreadsheetText;
import org.chancery.engine.api.value.TypedText;
import org.chancery.engine.api.value.ValueKind;
import org.chancery.engine.spi.expression.CompiledExpression;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Validates input against a form and returns typed values. All problems are reported at once, in form order.
 *
 * <p>An empty value is treated as absent, except for a list of persons: an empty list removes all entries, while an
 * absent one leaves them unchanged. Values are returned as {@linkplain CaseValues case values}. A value that does not fit its field's format is accepted in {@linkplain TypedText another spelling} that does.
 */
public final class FormInputValidator {

    /** Maximum text length in UTF-16 code units, which is the column size of a process variable. */
    public static final int MAX_TEXT_LENGTH = CaseValues.MAX_LENGTH;

    /** Maximum JSON length of a personal list. A public list is a variable, limited to {@link #MAX_TEXT_LENGTH}. */
    public static final int MAX_LIST_LENGTH = 16_000;

    /** Maximum number of entries in a list of persons, since each needs a key. */
    public static final int MAX_PERSONS = 100;

    private static final int MAX_ENTRIES = 1_000;

    /** Bounds the work of conditions, which run for each entry of a list. */
    private static final long MAX_CONDITION_UNITS = 10_000_000;

    /** The value of a cleared personal field, whose stored value is to be removed. */
    public static final String CLEARED = "";

    /** Maximum number of unknown fields reported by name. The rest are counted. */
    private static final int MAX_UNKNOWN = 20;

    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    /** An address as in HTML (section 4.10.5.1.5), and an international number (E.164). */
    private static final Map<String, Pattern> FORMATS = Map.of(
            "email",
            Pattern.compile("[\\w.!#$%&'*+/=?^`{|}~-]+@[a-zA-Z0-9-]+(\\.[a-zA-Z0-9-]+)*"),
            "phone",
            Pattern.compile("(\\+|00)[1-9]\\d{4,20}"));

    private final Map<String, FieldValidator> validators;

    private final BiPredicate<String, String> lookups;
    private final Optional<EngineConfig> office;

    /** Creates a validator that accepts any key for a {@linkplain FormField#lookup lookup}, and any day for a date. */
    public FormInputValidator(Map<String, FieldValidator> validators) {
        this(validators, (source, key) -> true);
    }

    /** Creates a validator that accepts any day for a date. */
    public FormInputValidator(Map<String, FieldValidator> validators, BiPredicate<String, String> lookups) {
        this(validators, lookups, Optional.empty());
    }

    /**
     * @param office has the validators, and the clock and calendar for {@linkplain FormField.DateLimits dates}
     * @param lookups tests whether a source has a key
     */
    public FormInputValidator(EngineConfig office, BiPredicate<String, String> lookups) {
        this(office.checks(), lookups, Optional.of(office));
    }

    private FormInputValidator(
            Map<String, FieldValidator> validators,
            BiPredicate<String, String> lookups,
            Optional<EngineConfig> office) {
        this.validators = Map.copyOf(validators);
        this.lookups = lookups;
        this.office = office;
    }

    /** Returns a validator for input that was accepted earlier, when the lists and the date may have been different. */
    public FormInputValidator forEarlierInput() {
        return new FormInputValidator(validators);
    }

    /**
     * @return typed values by field key, in form order; empty fields are included only if personal, see
     *     {@link #CLEARED}
     * @throws InvalidInput with every problem
     */
    public Map<String, Object> validate(FormSchema form, Map<String, ?> entered) {
        return validate(form, entered, Map.of());
    }

    /** @param stored the values that the form showed; conditions read its read-only fields from here, not from the input */
    public Map<String, Object> validate(FormSchema form, Map<String, ?> entered, Map<String, ?> stored) {
        return validate(form, entered, stored, List.of());
    }

    /**
     * Validates an application that may lack its {@linkplain FormSchema#documents documents}, which are attached once the
     * case exists. A public file field stays required, because it is a variable that the process may read.
     */
    public Map<String, Object> validateWithoutDocuments(FormSchema form, Map<String, ?> entered) {
        List<Problem> excused = form.documents().stream()
                .filter(FormField::personal)
                .map(field -> problem(field.key(), "field.required"))
                .toList();
        return validate(form, entered, Map.of(), excused);
    }

    /** Returns the documents that a form shows with these answers, in form order, and whether each is required. */
    public static Map<FormField, Boolean> findDocuments(FormSchema form, Map<String, ?> answers) {
        ShownValues shown = new ShownValues(Map.of(), new AtomicLong()).with(form.fields(), answers);
        Map<FormField, Boolean> documents = new LinkedHashMap<>();
        form.documents().stream()
                .filter(field -> !shown.hides(field))
                .forEach(field -> documents.put(field, isRequired(field, answers)));
        return documents;
    }

    private Map<String, Object> validate(
            FormSchema form, Map<String, ?> entered, Map<String, ?> stored, List<Problem> excused) {
        List<Problem> problems = new ArrayList<>();
        Map<String, Object> values = validateFields(
                form.fields(),
                LongTextSplitter.split(form, entered),
                new ShownValues(new HashMap<>(stored), new AtomicLong()),
                "",
                problems);
        problems.removeAll(excused);
        findWrongTotal(form, values, problems).ifPresent(problems::add);
        if (!problems.isEmpty()) {
            throw new InvalidInput(problems);
        }
        return values;
    }

    /** Adds up the numbers that have a total, once their lists are valid. A wrong sum is reported at the last of them. */
    private static Optional<Problem> findWrongTotal(
            FormSchema form, Map<String, Object> values, List<Problem> problems) {
        BigDecimal sum = BigDecimal.ZERO;
        Optional<Problem> wrong = Optional.empty();
        for (FormField list : form.fields()) {
            for (FormField part : list.items().stream()
                    .filter(item -> item.limits().total().isPresent())
                    .toList()) {
                if (problems.stream()
                        .anyMatch(problem -> problem.field().split("\\[", 2)[0].equals(list.key()))) {
                    return Optional.empty();
                }
                BigDecimal total = part.limits().total().orElseThrow();
                List<?> rows = (List<?>) values.getOrDefault(list.key(), List.of());
                for (int i = 0; i < rows.size(); i++) {
                    sum = sum.add(new BigDecimal(Objects.toString(((Map<?, ?>) rows.get(i)).get(part.key()), "0")));
                    String name = list.key() + "[" + i + "]." + part.key();
                    wrong = sum.compareTo(total) == 0
                            ? Optional.empty()
                            : Optional.of(new Problem(name, "field.total", Map.of("sum", sum, "total", total)));
                }
            }
        }
        return wrong;
    }

    /** Validates one field on its own, as if it were shown. Returns {@code null} for an empty value. */
    public @Nullable Object validateValue(FormField field, @Nullable Object raw) {
        List<Problem> problems = new ArrayList<>();
        if (field.limits().required() && (isEmpty(raw) || isUnticked(field, raw))) {
            throw new InvalidInput(field.key(), "field.required", Map.of());
        }
        return raw == null || isEmpty(raw)
                ? null
                : convert(field, field.key(), raw, new ShownValues(Map.of(), new AtomicLong()), problems)
                        .orElseThrow(() -> new InvalidInput(problems));
    }

    /** Converts a stored value to the type that form-js expects. Personal values are stored as text. */
    public static @Nullable Object toFormValue(FormField field, @Nullable Object storedValue) {
        if (field.kind() == FormField.Kind.BOOLEAN && storedValue instanceof String text) {
            return Boolean.valueOf(text);
        }
        boolean list = field.kind() == FormField.Kind.LIST || field.kind() == FormField.Kind.CHOICES;
        if (!list || !(storedValue instanceof String text)) {
            return CaseValueCodec.toPlain(storedValue);
        }
        try {
            return JSON.readValue(text, List.class);
        } catch (JacksonException e) {
            throw new IllegalStateException("the list '" + field.key() + "' is not stored as valid JSON", e);
        }
    }

    private Map<String, Object> validateFields(
            List<FormField> fields, Map<String, ?> entered, ShownValues outer, String prefix, List<Problem> problems) {
        Map<String, Object> values = new LinkedHashMap<>();
        ShownValues shown = outer.with(fields, entered);
        Map<String, Object> remaining = new LinkedHashMap<>(entered);
        for (FormField field : fields) {
            boolean given = remaining.containsKey(field.key());
            Object raw = remaining.remove(field.key());
            if (field.readOnly()) {
                continue; // the UI sends read-only values back; this is neither an error nor a change
            }
            String name = prefix + field.key();
            boolean hidden = shown.hides(field);
            boolean required = !hidden && isRequired(field, entered);
            if (!hidden && raw != null && !isEmpty(raw) && !(required && isUnticked(field, raw))) {
                convert(field, name, raw, shown, problems).ifPresent(value -> values.put(field.key(), value));
                findExcess(field, name, values, shown).ifPresent(problems::add);
            } else if (required) {
                problems.add(problem(name, "field.required"));
            } else if ((given || hidden) && prefix.isEmpty() && field.personal()) {
                clearedValue(field, hidden ? List.of() : raw).ifPresent(value -> values.put(field.key(), value));
            }
        }
        reportUnknown(remaining.keySet(), prefix, problems);
        return values;
    }

    /** Compares a number with its computed maximum. There is none while an answer that it reads is missing or wrong. */
    private static Optional<Problem> findExcess(
            FormField field, String name, Map<String, Object> values, ShownValues shown) {
        try {
            return field.limits()
                    .computedMax()
                    .map(max -> max.evaluate(values::get, ZoneOffset.UTC, shown.spent()::addAndGet))
                    .filter(Number.class::isInstance)
                    .map(max -> new BigDecimal(max.toString()))
                    .filter(max -> values.get(field.key()) instanceof Number number
                            && new BigDecimal(number.toString()).compareTo(max) > 0)
                    .map(max -> new Problem(name, "field.max", Map.of("max", max)));
        } catch (EngineException unusableInput) {
            return Optional.empty();
        }
    }

    /** Returns a value as form-js holds it, since its conditions must give the same answer here. */
    private static @Nullable Object toConditionValue(FormField field, @Nullable Object raw) {
        return raw != null
                ? raw
                : switch (field.kind()) {
                    case TEXT -> "";
                    case CHOICES, LIST -> List.of();
                    default -> field.emptyValue();
                };
    }

    /** What conditions read at one level of a form, and the work that they have done for the whole submission. */
    private record ShownValues(Map<String, @Nullable Object> values, AtomicLong spent) {

        ShownValues with(List<FormField> fields, Map<String, ?> entered) {
            Map<String, @Nullable Object> own = new HashMap<>();
            fields.stream()
                    .filter(field -> !field.readOnly())
                    .forEach(field -> own.put(field.key(), toConditionValue(field, entered.get(field.key()))));
            Map<String, @Nullable Object> all = new HashMap<>(values);
            all.putAll(own);
            all.put("this", own);
            return new ShownValues(all, spent);
        }

        boolean hides(FormField field) {
            if (spent.get() > MAX_CONDITION_UNITS) {
                throw new EngineException.NotPermitted(CompiledExpression.TOO_COSTLY, Map.of());
            }
            try {
                return field.limits().hiddenIf().stream()
                        .anyMatch(condition ->
                                Boolean.TRUE.equals(condition.evaluate(values::get, ZoneOffset.UTC, spent::addAndGet)));
            } catch (EngineException unusableInput) {
                return false; // form-js shows the field too
            }
        }
    }

    private static void reportUnknown(Set<String> keys, String prefix, List<Problem> problems) {
        keys.stream()
                .limit(MAX_UNKNOWN)
                .forEach(key -> problems.add(problem(prefix + abbreviate(key), "field.unknown")));
        keys.stream()
                .skip(MAX_UNKNOWN)
                .findFirst()
                .ifPresent(key -> problems.add(new Problem(
                        prefix + abbreviate(key), "field.unknown-more", Map.of("more", keys.size() - MAX_UNKNOWN))));
    }

    /** Returns the value that clears a field submitted as empty. An absent field stays unchanged. */
    private static Optional<Object> clearedValue(FormField field, @Nullable Object raw) {
        if (!field.isPersonList()) {
            return Optional.of(CLEARED);
        }
        return raw instanceof List<?> ? Optional.of(List.of()) : Optional.empty();
    }

    private static boolean isUnticked(FormField field, @Nullable Object raw) {
        return field.kind() == FormField.Kind.BOOLEAN && Boolean.FALSE.equals(raw);
    }

    private static boolean isRequired(FormField field, Map<String, ?> entered) {
        FormField.Constraints constraints = field.limits();
        return constraints.required()
                || constraints
                        .requiredIf()
                        .filter(chosen -> chosen.option().equals(String.valueOf(entered.get(chosen.key()))))
                        .isPresent();
    }

    private Optional<Object> convert(
            FormField field, String name, Object raw, ShownValues shown, List<Problem> problems) {
        return switch (field.kind()) {
            case TEXT -> convertText(field, name, raw, problems);
            case NUMBER -> convertNumber(field, name, raw, problems);
            case BOOLEAN ->
                raw instanceof Boolean ? Optional.of(raw) : reject(problems, problem(name, "field.boolean"));
            case CHOICE -> convertChoice(field, name, raw, problems);
            case DATE, TIME, DATE_TIME ->
                convertTime(field, name, raw, problems)
                        .flatMap(value -> office.flatMap(config -> findDateProblem(config, field, name, value))
                                .map(problem -> reject(problems, problem))
                                .orElse(Optional.of(value)));
            case CHOICES -> convertChoices(field, name, raw, problems);
            case LIST -> convertList(field, name, raw, shown, problems);
        };
    }

    private Optional<Object> convertText(FormField field, String name, Object raw, List<Problem> problems) {
        if (!(raw instanceof String text)) {
            return reject(problems, problem(name, "field.text"));
        }
        List<Problem> asEntered = new ArrayList<>();
        Optional<Object> value = checkText(field, name, text, asEntered);
        if (value.isEmpty() && hasFormat(field) && text.length() <= MAX_TEXT_LENGTH && isStorable(text)) {
            if (SpreadsheetText.isDamaged(TypedText.trim(text))) {
                return reject(problems, problem(name, "field.damaged"));
            }
            value = respell(field, name, text);
        }
        return value.or(() -> reject(problems, asEntered.getFirst()));
    }

    /** Returns false for free text, such as a name, which is stored as it was entered. */
    private static boolean hasFormat(FormField field) {
        return field.check().isPresent()
                || field.lookup().isPresent()
                || field.limits().pattern().isPresent()
                || FORMATS.containsKey(field.limits().format());
    }

    /** A field's check decides alone which spellings mean the same. */
    private Optional<Object> respell(FormField field, String name, String text) {
        Function<String, Optional<Object>> check = spelling -> checkText(field, name, spelling, new ArrayList<>());
        return field.check().isPresent()
                ? field.check()
                        .map(validators::get)
                        .map(own -> own.normalize(text))
                        .flatMap(check)
                : TypedText.resolve(text, spelling -> check.apply(spelling).isPresent())
                        .flatMap(check);
    }

    private Optional<Object> checkText(FormField field, String name, String text, List<Problem> problems) {
        FormField.Constraints constraints = field.limits();
        int max = Math.min(constraints.maxLength().orElse(MAX_TEXT_LENGTH), MAX_TEXT_LENGTH);
        if (text.length() > max) {
            return reject(problems, new Problem(name, "field.too-long", Map.of("max", max, "length", text.length())));
        }
        if (!isStorable(text)) {
            return reject(problems, problem(name, "field.characters"));
        }
        int min = constraints.minLength().orElse(0);
        if (text.length() < min) {
            return reject(problems, new Problem(name, "field.too-short", Map.of("min", min)));
        }
        Optional<Object> value = field.check().isPresent()
                ? applyValidator(field.check().get(), name, text, problems)
                : Optional.of(text);
        if (value.isEmpty()) { // a check says more about what is wrong than a pattern does
            return value;
        }
        if (constraints.pattern().isPresent()
                && !constraints.pattern().get().matcher(text).find()) {
            return reject(problems, problem(name, "field.pattern"));
        }
        Pattern format = FORMATS.get(constraints.format());
        if (format != null && !format.matcher(text).matches()) {
            return reject(
                    problems, problem(name, constraints.format().equals("email") ? "field.email" : "field.phone"));
        }
        return field.lookup().isEmpty()
                ? value
                : value.map(key -> key.toString().strip())
                        .flatMap(key -> lookups.test(field.lookup().get().source(), key)
                                ? Optional.of(key)
                                : reject(problems, problem(name, "field.lookup")));
    }

    private Optional<Object> applyValidator(String validatorName, String name, String text, List<Problem> problems) {
        FieldValidator validator = validators.get(validatorName);
        if (validator
                == null) { // the model was deployed on a node that had this validator; never accept unvalidated input
            return reject(problems, new Problem(name, "field.check-missing", Map.of("check", validatorName)));
        }
        String storedValue = validator.normalize(text);
        Optional<String> error = validator.validate(storedValue);
        return error.isPresent() ? reject(problems, problem(name, error.get())) : Optional.of(storedValue);
    }

    private static Optional<Object> convertNumber(FormField field, String name, Object raw, List<Problem> problems) {
        BigDecimal number;
        try {
            String text = String.valueOf(raw).strip();
            if (text.length() > 2 * CaseValues.MAX_PRECISION) {
                return reject(problems, problem(name, "field.number"));
            }
            number = new BigDecimal(TypedText.toNumber(text));
        } catch (NumberFormatException e) {
            return reject(problems, problem(name, "field.number"));
        }
        FormField.Constraints constraints = field.limits();
        if (constraints.min().isPresent() && number.compareTo(constraints.min().get()) < 0) {
            return reject(
                    problems,
                    new Problem(
                            name, "field.min", Map.of("min", constraints.min().get())));
        }
        if (constraints.max().isPresent() && number.compareTo(constraints.max().get()) > 0) {
            return reject(
                    problems,
                    new Problem(
                            name, "field.max", Map.of("max", constraints.max().get())));
        }
        OptionalInt decimals = constraints.decimals();
        if (decimals.isPresent() && number.stripTrailingZeros().scale() > decimals.getAsInt()) {
            return reject(problems, new Problem(name, "field.decimals", Map.of("max", decimals.getAsInt())));
        }
        try {
            return Optional.ofNullable(CaseValues.parse(ValueKind.NUMBER, number.toString()));
        } catch (InvalidInput outOfRange) {
            return reject(problems, problem(name, "field.number"));
        }
    }

    private Optional<Object> convertChoice(FormField field, String name, Object raw, List<Problem> problems) {
        String chosen =
                raw instanceof Number || raw instanceof Boolean ? raw.toString() : raw instanceof String s ? s : "";
        boolean allowed = field.options().isEmpty()
                ? chosen.length() <= MAX_TEXT_LENGTH
                : field.options().contains(chosen);
        return allowed
                        && !chosen.isEmpty()
                        && isStorable(chosen)
                        && field.lookup().stream().allMatch(lookup -> lookups.test(lookup.source(), chosen))
                ? Optional.of(chosen)
                : reject(problems, problem(name, "field.option"));
    }

    private static Optional<Object> convertTime(FormField field, String name, Object raw, List<Problem> problems) {
        try {
            String text = SpreadsheetText.toIsoDate(TypedText.fold(String.valueOf(raw)));
            return Optional.ofNullable(CaseValues.parse(field.kind().valueKind(), text));
        } catch (InvalidInput e) {
            return reject(problems, problem(name, field.kind() == FormField.Kind.DATE ? "field.date" : "field.time"));
        }
    }

    private static Optional<Problem> findDateProblem(EngineConfig office, FormField field, String name, Object value) {
        if (!(value instanceof LocalDate day)) {
            return Optional.empty();
        }
        FormField.DateLimits limits = field.limits().dates();
        LocalDate today = LocalDate.ofInstant(office.clock().instant(), office.zone());
        LocalDate first = limits.minDaysAhead().isPresent()
                ? today.plusDays(limits.minDaysAhead().getAsInt())
                : day;
        LocalDate last = limits.maxDaysAhead().isPresent()
                ? today.plusDays(limits.maxDaysAhead().getAsInt())
                : day;
        if (day.isBefore(first)) {
            return Optional.of(new Problem(name, "field.too-early", Map.of("day", first.toString())));
        }
        if (day.isAfter(last)) {
            return Optional.of(new Problem(name, "field.too-late", Map.of("day", last.toString())));
        }
        return limits.workingDaysOnly() && !isWorkingDay(office, day)
                ? Optional.of(problem(name, "field.not-working-day"))
                : Optional.empty();
    }

    /** A year without a holiday calendar has only its weekends off. */
    private static boolean isWorkingDay(EngineConfig office, LocalDate day) {
        Optional<BusinessCalendar.Excerpt> year =
                office.businessCalendar().map(calendar -> calendar.years().get(day.getYear()));
        return day.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) > 0
                ? year.filter(known -> known.makeUpDays().contains(day)).isPresent()
                : year.filter(known -> known.holidays().contains(day)).isEmpty();
    }

    private static Optional<Object> convertChoices(FormField field, String name, Object raw, List<Problem> problems) {
        boolean allowed = raw instanceof List<?> chosen
                && chosen.stream()
                        .allMatch(item -> item instanceof String text
                                && isStorable(text)
                                && (field.options().isEmpty() || field.options().contains(text)));
        return allowed ? limitSize(field, name, raw, problems) : reject(problems, problem(name, "field.option"));
    }

    private Optional<Object> convertList(
            FormField field, String name, Object raw, ShownValues shown, List<Problem> problems) {
        if (!(raw instanceof List<?> entries)) {
            return reject(problems, problem(name, "field.list"));
        }
        int max = field.isPersonList() ? MAX_PERSONS : MAX_ENTRIES;
        if (entries.size() > max) {
            return reject(problems, new Problem(name, "field.too-many", Map.of("max", max)));
        }
        int before = problems.size();
        List<Map<String, Object>> typed = new ArrayList<>();
        for (int i = 0; i < entries.size() && problems.size() - before < 20; i++) {
            String prefix = name + "[" + i + "].";
            if (entries.get(i) instanceof Map<?, ?> entry) {
                Map<String, Object> named = new LinkedHashMap<>();
                entry.forEach((key, value) -> named.put(String.valueOf(key), value));
                typed.add(validateFields(field.items(), named, shown, prefix, problems));
            } else {
                problems.add(problem(name + "[" + i + "]", "field.list"));
            }
        }
        return problems.size() > before ? Optional.empty() : limitSize(field, name, typed, problems);
    }

    private static Optional<Object> limitSize(FormField field, String name, Object list, List<Problem> problems) {
        int length = CaseValueCodec.write(list).length();
        int max = field.personal() ? MAX_LIST_LENGTH : MAX_TEXT_LENGTH;
        return length <= max
                ? Optional.of(list)
                : reject(problems, new Problem(name, "field.list-too-long", Map.of("max", max, "length", length)));
    }

    /** PostgreSQL cannot store the NUL character, and a lone surrogate has no UTF-8 encoding. */
    private static boolean isStorable(String text) {
        return text.codePoints()
                .noneMatch(c -> c == 0 || (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE));
    }

    private static boolean isEmpty(@Nullable Object raw) {
        return raw == null
                || (raw instanceof String text
                        && (text.isBlank() || TypedText.trim(text).isEmpty()))
                || (raw instanceof List<?> list && list.isEmpty());
    }

    private static String abbreviate(String key) {
        return key.length() <= 64 ? key : key.substring(0, 64) + "…";
    }

    private static Problem problem(String field, String code) {
        return new Problem(field, code, Map.of());
    }

    private static Optional<Object> reject(List<Problem> problems, Problem problem) {
        problems.add(problem);
        return Optional.empty();
    }
}
