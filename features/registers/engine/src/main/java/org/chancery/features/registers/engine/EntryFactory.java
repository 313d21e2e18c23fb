package org.chancery.features.registers.engine;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.InvalidInput.Problem;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.features.registers.DateRule;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.RegisterService.Change;

/**
 * Builds the next version of an entry, and checks it against the declaration. Used within one engine command.
 *
 * @param source the case number or the id of the load; empty for a dry run, which encrypts nothing
 */
record EntryFactory(
        RegisterDeclaration declaration, FormInputValidator fields, ZoneId zone, Instant now, String source) {

    /** In UTF-16 units; the size of the column. */
    private static final int MAX_DOCUMENT_LENGTH = 20_000;

    private static final int MAX_CIPHERTEXTS_LENGTH = 60_000;
    private static final int SALT_BYTES = 16;
    private static final Pattern VISIBLE = Pattern.compile("\\P{C}+");

    EntryFactory(RegisterDeclaration declaration, EngineConfig config, String source) {
        this(
                declaration,
                new FormInputValidator(config.checks()),
                config.zone(),
                config.clock().instant().truncatedTo(ChronoUnit.MILLIS),
                source);
    }

    LocalDate today() {
        return LocalDate.ofInstant(now, zone);
    }

    /**
     * @param changes new values by field; null empties a field, and a personal one needs a {@link PersonalValue}. Other
     *     fields keep their values, unless the entry is new or closed.
     * @param validFrom by default today; a correction keeps the day of the version that it replaces. Only a closing may begin before the latest version, which it then cancels, and not before today.
     * @throws InvalidInput with every problem
     */
    EntryVersion next(
            String key,
            Optional<EntryVersion> latest,
            Change change,
            Map<String, Object> changes,
            Optional<LocalDate> validFrom) {
        Optional<EntryVersion> active = latest.filter(entry -> !entry.closed());
        Map<String, Object> values =
                new TreeMap<>(active.map(EntryVersion::values).orElse(Map.of()));
        Map<String, PersonalValue.Encrypted> personal =
                new TreeMap<>(active.map(EntryVersion::personal).orElse(Map.of()));
        List<Problem> problems = new ArrayList<>();
        if (!declaration.personal()) { // otherwise this is the reference, and the key is among the changes
            checkKey(key, problems);
            values.put(declaration.key(), key);
        }
        for (FormField field : declaration.fields()) {
            if ((field.personal() || !field.key().equals(declaration.key()))
                    && (active.isEmpty() || changes.containsKey(field.key()))) {
                Optional<Object> kept = active.filter(_ -> change == Change.LOAD && field.personal())
                        .flatMap(entry -> entry.read(field.key()));
                set(field, changes.get(field.key()), kept, values, personal, problems);
            }
        }
        changes.keySet().stream()
                .filter(name -> declaration.field(name).isEmpty())
                .forEach(name -> problems.add(new Problem(name, "field.unknown", Map.of())));
        LocalDate day = change == Change.CORRECT ? latest.orElseThrow().validFrom() : validFrom.orElseGet(this::today);
        latest.map(EntryVersion::validFrom)
                .map(first -> change == Change.CLOSE && first.isAfter(today()) ? today() : first)
                .filter(day::isBefore)
                .ifPresent(first ->
                        problems.add(new Problem("validFrom", "register.earlier", Map.of("day", first.toString()))));
        // Rules follow the latest version, so they would miss the one that is in force until then.
        active.stream()
                .flatMap(entry -> declaration.dateRules().stream()
                        .filter(rule -> !(rule.action() instanceof DateRule.Remind))
                        .flatMap(rule -> rule.findDueDay(entry.values()).stream()))
                .filter(due -> due.isAfter(today()) && due.isBefore(day))
                .min(Comparator.naturalOrder())
                .ifPresent(due ->
                        problems.add(new Problem("validFrom", "register.rule-due", Map.of("day", due.toString()))));
        if (problems.isEmpty() && change != Change.CLOSE) {
            checkInvariants(values, active.map(EntryVersion::values), problems);
        }
        EntryVersion entry = new EntryVersion(
                declaration.name(),
                key,
                latest.map(EntryVersion::version).orElse(0) + 1,
                change,
                day,
                values,
                personal,
                declaration.open() ? "" : Base64.getEncoder().encodeToString(AesGcm.randomBytes(SALT_BYTES)),
                latest.map(EntryVersion::recordedAt)
                        .filter(now::isBefore)
                        .orElse(now), // a new leader's clock may be behind
                source,
                "");
        if (entry.documentText().length() > MAX_DOCUMENT_LENGTH
                || entry.ciphertexts().length() > MAX_CIPHERTEXTS_LENGTH) {
            problems.add(new Problem("", "register.too-large", Map.of()));
        }
        if (!problems.isEmpty()) {
            throw new InvalidInput(problems);
        }
        return entry;
    }

    /** Returns the problems that an existing version would have if it were written again without changes. */
    List<Problem> recheck(EntryVersion entry) {
        List<Problem> problems = new ArrayList<>();
        for (FormField field : declaration.fields()) {
            if (!field.personal()) {
                Object stored = entry.values().get(field.key());
                // A form would accept another spelling, but a deployment does not rewrite entries.
                if (validate(field, stored, problems) instanceof String
                        && field.limits()
                                .pattern()
                                .filter(pattern ->
                                        !pattern.matcher(String.valueOf(stored)).find())
                                .isPresent()) {
                    problems.add(new Problem(field.key(), "field.pattern", Map.of()));
                }
            } else if (!entry.personal().containsKey(field.key())) {
                validate(field, null, problems);
            }
        }
        checkInvariants(entry.values(), Optional.of(entry.values()), problems);
        return problems;
    }

    /** @throws InvalidInput if no entry can have this key */
    void requireKey(String key) {
        List<Problem> problems = new ArrayList<>();
        checkKey(key, problems);
        if (!problems.isEmpty()) {
            throw new InvalidInput(problems);
        }
    }

    /** A key must already be in the form that its field's check would give it, so that one thing has one slot. */
    private void checkKey(String key, List<Problem> problems) {
        int before = problems.size();
        Object stored = validate(declaration.field(declaration.key()).orElseThrow(), key, problems);
        if (problems.size() == before
                && (!key.equals(stored)
                        || !VISIBLE.matcher(key).matches()
                        || key.length() > RegisterDeclaration.MAX_KEY_LENGTH)) {
            problems.add(
                    new Problem(declaration.key(), "register.key", Map.of("max", RegisterDeclaration.MAX_KEY_LENGTH)));
        }
    }

    /** @param kept a personal value whose ciphertext, and so its subject, stays if the given one is the same */
    private void set(
            FormField field,
            Object given,
            Optional<Object> kept,
            Map<String, Object> values,
            Map<String, PersonalValue.Encrypted> personal,
            List<Problem> problems) {
        if (given != null && field.personal() != given instanceof PersonalValue) {
            problems.add(new Problem(field.key(), "register.privacy", Map.of()));
            return;
        }
        Object value = validate(field, given instanceof PersonalValue secret ? secret.value() : given, problems);
        if (value == null) {
            values.remove(field.key());
            personal.remove(field.key());
        } else if (given instanceof PersonalValue secret) {
            PersonalValue typed = new PersonalValue(value, secret.subjects(), secret.modelTexts());
            String json = CaseValueCodec.write(value);
            if (declaration.personal() && json.getBytes(StandardCharsets.UTF_8).length > PersonalValue.PADDED_BYTES) {
                problems.add(new Problem(field.key(), "register.personal-too-long", Map.of()));
            } else if (json.length() > FormInputValidator.MAX_LIST_LENGTH) {
                problems.add(new Problem(field.key(), "register.too-large", Map.of()));
            } else if (kept.map(CaseValueCodec::write).filter(json::equals).isEmpty()) {
                personal.put(
                        field.key(),
                        source.isEmpty()
                                ? new PersonalValue.Encrypted(new byte[0], "")
                                : EngineTransaction.encrypt(typed));
            }
        } else {
            values.put(field.key(), CaseValues.normalize(value));
        }
    }

    private Object validate(FormField field, Object value, List<Problem> problems) {
        try {
            Object typed = fields.validateValue(field, CaseValueCodec.toPlain(value));
            return typed == null && !field.personal() ? field.emptyValue() : typed;
        } catch (InvalidInput invalid) {
            invalid.problems().forEach(problem -> problems.add(withOptions(field, problem)));
            return null;
        }
    }

    /** Names the codes that a choice accepts, because the author of a file sees no list. */
    private static Problem withOptions(FormField field, Problem problem) {
        return problem.code().equals("field.option") && !field.options().isEmpty()
                ? new Problem(
                        problem.field(),
                        "register.option",
                        Map.of(
                                "options",
                                String.join(
                                        ", ", field.options().stream().sorted().toList())))
                : problem;
    }

    /** Evaluates in UTC, because witnesses must reach the same answer outside any case. */
    private void checkInvariants(
            Map<String, Object> values, Optional<Map<String, Object>> previous, List<Problem> problems) {
        Map<String, Object> scope = new HashMap<>(values);
        scope.put(DeclarationParser.PREVIOUS, previous.orElse(null));
        declaration.invariants().forEach((name, condition) -> {
            if (!RegisterDeclaration.holds(condition, scope)) {
                problems.add(new Problem("", "register.invariant", Map.of("name", name)));
            }
        });
    }
}
