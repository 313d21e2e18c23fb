package org.chancery.engine.spi.form;

import com.google.re2j.Pattern;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.api.value.ValueKind;
import org.chancery.engine.spi.expression.CompiledExpression;
import org.jspecify.annotations.Nullable;

/**
 * A form field that holds a value.
 *
 * @param key the name of its value
 * @param kind the value type
 * @param label the label in the schema; bundles may translate it
 * @param personal whether the value is personal data, which never becomes a process variable
 * @param subject the data subject of a personal value within the case: {@link #APPLICANT}, {@link #EACH} or a name such
 *     as {@code legalRep}
 * @param readOnly shown, never written
 * @param title whether the value is the case title
 * @param result whether the value is a department's decision, visible to everyone working on the case
 * @param check name of the validator that the value must pass
 * @param fromAccount which value of the user's account fills the field: {@link #NAME}, {@link #IDENTIFIER},
 *     {@code email}, {@code phone} or {@code address}; otherwise empty. If the process needs a verified identity, the first two cannot be changed.
 * @param consent whether ticking this checkbox gives the user's consent, which nobody can do for them
 * @param lookup the list in which the value must be a key
 * @param aids what a clerk's task shows beside the value
 * @param options the allowed values of a choice; empty if the schema does not restrict them
 * @param limits the schema's constraints
 * @param items for a list, the fields of each entry
 */
public record FormField(
        String key,
        Kind kind,
        String label,
        boolean personal,
        String subject,
        boolean readOnly,
        boolean title,
        boolean result,
        Optional<String> check,
        String fromAccount,
        boolean consent,
        Optional<Lookup> lookup,
        ReviewAids aids,
        Set<String> options,
        Constraints limits,
        List<FormField> items) {

    /** The default subject: the case's applicant. */
    public static final String APPLICANT = "applicant";

    /** The subject of a list in which each entry is about a different person. */
    public static final String EACH = "each";

    /** The subject of a clerk's free text. It has its own key but is not a person. */
    public static final String NOTES = "notes";

    /** The {@link #fromAccount} of the user's name. */
    public static final String NAME = "name";

    /** The {@link #fromAccount} of the user's identity number. */
    public static final String IDENTIFIER = "identifier";

    /** The {@link #fromAccount} of the registered name of the company that applies. */
    public static final String COMPANY_NAME = "companyName";

    /** The {@link #fromAccount} of the code of the company that applies. */
    public static final String COMPANY_CODE = "companyCode";

    /** The name of the validator for a company's code. */
    public static final String CREDIT_CODE = "credit-code";

    /** The name of the validator for a person's identity number. */
    public static final String CITIZEN_ID = "citizen-id";

    /** The format of a file field, whose value is the names of its files. */
    public static final String FILE = "file";

    /** Names of the validators for numbers that uniquely identify a person or organisation. */
    private static final Set<String> IDENTIFIERS = Set.of(CITIZEN_ID, CREDIT_CODE);

    /** The type of a field's value. */
    public enum Kind {
        TEXT(ValueKind.STRING),
        NUMBER(ValueKind.NUMBER),
        BOOLEAN(ValueKind.BOOLEAN),
        CHOICE(ValueKind.STRING),
        DATE(ValueKind.DATE),
        TIME(ValueKind.TIME),
        DATE_TIME(ValueKind.DATE_TIME),
        /** Several choices. */
        CHOICES(ValueKind.LIST),
        /** Entries that each have fields of their own. */
        LIST(ValueKind.LIST);

        private final ValueKind valueKind;

        Kind(ValueKind valueKind) {
            this.valueKind = valueKind;
        }

        public ValueKind valueKind() {
            return valueKind;
        }
    }

    /**
     * A list that a {@link LookupExtension} keeps.
     *
     * @param prefill by field of the form, the column of the chosen entry that a screen copies into it
     */
    public record Lookup(String source, Map<String, String> prefill) {

        /** Returns false for another module's source, which has a prefix such as {@code credential:}. */
        public boolean isRegister() {
            return !source.contains(":");
        }
    }

    /**
     * @param showEntry the {@linkplain LookupExtension#describe source} of the entry whose key is the field's value
     * @param warnIf a condition on the form's fields and {@link #ENTRY} under which the value is highlighted
     */
    public record ReviewAids(Optional<String> showEntry, Optional<CompiledExpression> warnIf) {

        public static final ReviewAids NONE = new ReviewAids(Optional.empty(), Optional.empty());

        /** What a condition calls the shown entry's values; null if there is no such entry. */
        public static final String ENTRY = "entry";
    }

    /** The days that a date field accepts, counted in calendar days from the day of entry. The past is negative. */
    public record DateLimits(OptionalInt minDaysAhead, OptionalInt maxDaysAhead, boolean workingDaysOnly) {

        public static final DateLimits NONE = new DateLimits(OptionalInt.empty(), OptionalInt.empty(), false);
    }

    /** A condition on a choice in the same form, e.g. {@code decision=refuse}. */
    public record ChoiceCondition(String key, String option) {}

    /**
     * Constraints on a value. Lengths are in UTF-16 code units, as in form-js.
     *
     * @param required whether a value is always required
     * @param requiredIf the choice that makes a value required
     * @param decimals the maximum number of decimal places
     * @param total for a number in a list, the sum that it must reach with all other such numbers of the form
     * @param atMost a further maximum of a number, computed from the form's other numbers
     * @param format {@code email}, {@code phone}, {@link #FILE}, or anything else for free text
     * @param hiddenIf the conditions of the field and its groups; a hidden field counts as empty and is not required
     */
    public record Constraints(
            boolean required,
            Optional<ChoiceCondition> requiredIf,
            OptionalInt minLength,
            OptionalInt maxLength,
            Optional<Pattern> pattern,
            Optional<BigDecimal> min,
            Optional<BigDecimal> max,
            OptionalInt decimals,
            Optional<BigDecimal> total,
            Optional<CompiledExpression> atMost,
            String format,
            DateLimits dates,
            List<CompiledExpression> hiddenIf) {}

    /** Creates a read-only public text field for a handler's result that is in no form. */
    public static FormField result(String key) {
        return publicText(key, true, false);
    }

    /** Creates a public text field for a value with which the office opens a case, which has no form. */
    public static FormField officeInput(String key, boolean title) {
        return publicText(key, false, title);
    }

    private static FormField publicText(String key, boolean readOnly, boolean title) {
        Constraints none = new Constraints(
                false,
                Optional.empty(),
                OptionalInt.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                Optional.empty(),
                "",
                DateLimits.NONE,
                List.of());
        return new FormField(
                key,
                Kind.TEXT,
                key,
                false,
                "",
                readOnly,
                title,
                true,
                Optional.empty(),
                "",
                false,
                Optional.empty(),
                ReviewAids.NONE,
                Set.of(),
                none,
                List.of());
    }

    public FormField {
        options = Set.copyOf(options);
        items = List.copyOf(items);
    }

    /** Returns whether each entry in this list is about a different person. */
    public boolean isPersonList() {
        return personal && subject.equals(EACH);
    }

    /** Returns whether the value uniquely identifies a person or organisation (GB 11643, GB 32100). */
    public boolean identifies() {
        return check.filter(IDENTIFIERS::contains).isPresent();
    }

    public boolean identifiesPerson() {
        return check.equals(Optional.of(CITIZEN_ID));
    }

    /** Returns whether the field takes the name or number of the person who fills in the form. */
    public boolean takesOwnIdentity() {
        return !readOnly && (fromAccount.equals(NAME) || fromAccount.equals(IDENTIFIER));
    }

    /** Returns whether the field takes the name or code of the company that applies. */
    public boolean takesCompany() {
        return !readOnly && (fromAccount.equals(COMPANY_NAME) || fromAccount.equals(COMPANY_CODE));
    }

    /** Returns whether the field accepts files. */
    public boolean takesFiles() {
        return !readOnly && limits.format().equals(FILE);
    }

    /** Returns whether the field accepts personal data as input. */
    public boolean takesPersonal() {
        return personal && !readOnly;
    }

    /** Returns what expressions read if the field was left empty: false for a checkbox, and otherwise null. */
    public @Nullable Object emptyValue() {
        return kind == Kind.BOOLEAN ? false : null;
    }

    /** Restores the types of a personal value, which is stored as untyped text. */
    public @Nullable Object parseStored(String text) {
        Object value = CaseValues.parse(kind.valueKind(), text);
        return kind == Kind.LIST
                ? ((List<?>) Objects.requireNonNull(value))
                        .stream().map(row -> parseRow((Map<?, ?>) row)).toList()
                : value;
    }

    private Map<String, Object> parseRow(Map<?, ?> row) {
        return items.stream()
                .filter(item -> row.get(item.key) != null)
                .collect(Collectors.toMap(
                        FormField::key, item -> item.parseStored(CaseValues.toText(row.get(item.key)))));
    }

    /** Returns whether a condition can hide this input or one of its items. */
    public boolean hasConditionalInput() {
        return !readOnly && (!limits.hiddenIf().isEmpty() || items.stream().anyMatch(FormField::hasConditionalInput));
    }
}
