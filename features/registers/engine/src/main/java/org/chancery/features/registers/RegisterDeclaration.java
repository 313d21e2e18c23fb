package org.chancery.features.registers;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.spi.expression.CompiledExpression;
import org.chancery.engine.spi.form.FormField;

/**
 * What a file {@code NAME.register} declares: a form-js schema whose {@code id} is the register's name, with the rules in
 * its member {@code register}. The owning pack's texts {@code register.NAME}, {@code field.KEY},
 * {@code option.KEY.VALUE} and {@code invariant.NAME} translate it.
 *
 * @param key the field that identifies an entry
 * @param custodian the department that reads all values, and loads files
 * @param indexes the fields by which entries can be searched
 * @param fileHash the field with the SHA-256 of a file in lower-case hex, against which readers can check their copy
 * @param writers the processes of other packs that may write
 * @param readers the processes of other packs that may read personal values, or a closed register
 * @param subjectAccess whether people get their own entry of a personal register when they export their data
 * @param overrideHolds the processes that may write an entry that another case holds
 * @param twoPersonRule whether a case may change an entry only after two members of staff have worked on it
 * @param invariants FEEL conditions by name, which every version must meet
 * @param payee present if its entries are verified payees, which no single person can change
 * @param notice present if the portal shows its entries as public notices
 * @param holder present if people or companies see their own entries
 */
public record RegisterDeclaration(
        String name,
        List<FormField> fields,
        String key,
        Visibility visibility,
        String custodian,
        Set<String> indexes,
        Optional<String> fileHash,
        Set<String> writers,
        Set<String> readers,
        boolean subjectAccess,
        Set<String> overrideHolds,
        boolean twoPersonRule,
        SortedMap<String, String> invariants,
        List<DocumentType> documents,
        Optional<PayeeFields> payee,
        Optional<NoticeDesign> notice,
        Optional<HolderRule> holder,
        List<DateRule> dateRules) {

    /**
     * Names the holder of each entry, and what they see of it.
     *
     * @param field has a person's identity number or a company's code
     * @param coHolders further fields with identity numbers, whose people hold the entry too
     * @param title the field that names an entry; by default its key
     * @param columns further fields that the holder sees; none is personal
     * @param details another register of the pack with the same keys, which may supply the title and columns
     * @param uniqueBy public fields; if there are any, no step gives a holder two entries that agree in all of them
     * @param companies whether the entries are the registered companies, and each holder is the legal representative
     */
    public record HolderRule(
            String field,
            List<String> coHolders,
            String title,
            List<String> columns,
            Optional<String> details,
            List<String> uniqueBy,
            boolean companies) {}

    /** The text fields with the holder's name, the account number, and the bank's clearing number or BIC. */
    public record PayeeFields(String name, String account, String bank) {}

    /**
     * A certificate or letter that shows an entry. The pack's texts {@code document.NAME.title} and
     * {@code document.NAME.text} word it.
     *
     * @param fields the fields that it prints
     * @param disclose those of them that its public page shows
     * @param validUntil the public date field with its last valid day; empty if it does not expire
     * @param suspendedIf the public checkbox that suspends it; empty if there is none
     * @param predicates FEEL conditions on its fields and {@link #TODAY}, by name, which its holder can prove
     * @param renewedBy the service whose case keeps it valid by holding its entry, if it was filed in time
     */
    public record DocumentType(
            String name,
            List<String> fields,
            List<String> disclose,
            String validUntil,
            String suspendedIf,
            SortedMap<String, String> predicates,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<DocumentDetails> details,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> renewedBy) {

        public DocumentType {
            details = Objects.requireNonNullElse(details, Optional.empty());
            renewedBy = Objects.requireNonNullElse(renewedBy, Optional.empty());
        }

        /** Returns the type of a document that prints this version of its details. */
        public DocumentType withDetailsVersion(int version) {
            return new DocumentType(
                    name,
                    fields,
                    disclose,
                    validUntil,
                    suspendedIf,
                    predicates,
                    details.map(other -> new DocumentDetails(other.register(), other.fields(), version)),
                    renewedBy);
        }

        public static final String TODAY = "today";
    }

    /**
     * Further fields that a document prints, from the entry with the same key in another register of its pack.
     *
     * @param version that of the entry when the document was issued; 0 in a declaration, or if there was no entry
     */
    public record DocumentDetails(String register, List<String> fields, int version) {}

    public static final String SUFFIX = ".register";

    /** The longest key, and the longest indexed prefix of a value, in UTF-16 units. */
    public static final int MAX_KEY_LENGTH = 128;

    /** Who may know the keys, and the values that are not personal. */
    public enum Visibility {
        OPEN,
        /** The custodian and auditors. */
        CLOSED,
        /** The custodian. The key and all other fields are personal. */
        PERSONAL
    }

    /** Evaluates one of a declaration's FEEL conditions, in UTC. Returns false if the values are unusable. */
    public static boolean holds(String condition, Map<String, Object> values) {
        try {
            return Boolean.TRUE.equals(CompiledExpression.parse(condition).evaluate(values::get, ZoneOffset.UTC));
        } catch (EngineException.NotPermitted unusableValues) {
            return false;
        }
    }

    public boolean open() {
        return visibility == Visibility.OPEN;
    }

    public boolean personal() {
        return visibility == Visibility.PERSONAL;
    }

    /** Returns whether it is a personal register whose keys are identity numbers. */
    public boolean listsPeople() {
        return personal() && field(key).filter(FormField::identifiesPerson).isPresent();
    }

    /** Returns whether it is the register of companies. */
    public boolean listsCompanies() {
        return holder.filter(HolderRule::companies).isPresent();
    }

    public Optional<DocumentType> document(String name) {
        return documents.stream().filter(type -> type.name().equals(name)).findFirst();
    }

    public Optional<DateRule> dateRule(String name) {
        return dateRules.stream().filter(rule -> rule.name().equals(name)).findFirst();
    }

    public Optional<FormField> field(String name) {
        return fields.stream().filter(field -> field.key().equals(name)).findFirst();
    }
}
