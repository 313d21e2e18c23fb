package org.chancery.features.registers.engine;

import java.sql.Connection;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.model.DeploymentExtension;
import org.chancery.engine.spi.model.DeploymentExtension.Pack;
import org.chancery.engine.spi.model.DeploymentExtension.Task;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.features.registers.DateRule;
import org.chancery.features.registers.HoldingService;
import org.chancery.features.registers.NoticeDesign;
import org.chancery.features.registers.RegisterAccessService;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.engine.DeclarationRepository.Declared;

/**
 * Checks a pack's declarations and register tasks, and stores the declarations. A changed declaration is refused if it
 * would lose data, or if an existing entry would not meet it.
 */
final class RegisterDeployer {

    /** The most entries that one deployment rechecks or indexes. */
    static final int MAX_MIGRATED = 10_000;

    /** The code of a finding that a grant would resolve. It has the register, custodian, process and fields. */
    static final String NO_ACCESS = "entry-task.no-access";

    private final Connection connection;
    private final Pack pack;
    private final DeclarationRepository deployed;
    private final Map<String, Declared> declared = new LinkedHashMap<>();
    private final List<Finding> findings = new ArrayList<>();

    RegisterDeployer(Connection connection, Pack pack) {
        this.connection = connection;
        this.pack = pack;
        this.deployed = new DeclarationRepository(connection);
        pack.files().filterBySuffix(RegisterDeclaration.SUFFIX).forEach((file, text) -> {
            try {
                RegisterDeclaration declaration = DeclarationParser.parse(text);
                if (!file.equals(declaration.name() + RegisterDeclaration.SUFFIX)) {
                    findings.add(new Finding(file, "", "declaration.name", Map.of("name", declaration.name())));
                } else if (pack.processes().isEmpty()) {
                    report(declaration.name(), "declaration.no-process", "");
                } else {
                    declared.put(declaration.name(), new Declared(declaration, pack.processes(), text));
                }
            } catch (EngineException.NotPermitted invalid) {
                findings.add(new Finding(file, "", invalid.code(), invalid.details()));
            }
        });
    }

    List<Finding> check() {
        if (!findings.isEmpty()) {
            return findings; // anything else would be a follow-up error
        }
        declared.forEach((name, next) -> {
            next.declaration().fields().stream()
                    .filter(field ->
                            !field.check().map(pack.fieldChecks()::containsKey).orElse(true))
                    .forEach(field -> findings.add(new Finding(
                            name + RegisterDeclaration.SUFFIX,
                            field.key(),
                            "form.unknown-check",
                            Map.of("check", field.check().get()))));
            next.declaration().notice().stream()
                    .flatMap(notice -> notice.actions().stream())
                    .filter(action -> !pack.processes().contains(action.service()))
                    .forEach(action -> report(name, NoticeDesignParser.ERROR, action.service()));
            next.declaration().holder().ifPresent(rule -> checkHolder(next.declaration(), rule));
            next.declaration().documents().forEach(type -> checkDetails(next.declaration(), type));
            next.declaration().documents().stream()
                    .filter(type -> type.renewedBy()
                            .filter(service -> type.validUntil().isEmpty()
                                    || !pack.processes().contains(service))
                            .isPresent())
                    .forEach(type -> report(name, "declaration.renewed-by", type.name()));
            next.declaration().dateRules().forEach(rule -> checkService(next.declaration(), rule));
            deployed.find(name).ifPresent(current -> checkMigration(current, next));
        });
        removed().stream()
                .filter(name -> !latestEntries(name, 1).isEmpty())
                .forEach(name -> report(name, "migration.register-removed", name));
        for (Task task : pack.tasks()) {
            if (task.template() instanceof RegisterTask step) {
                checkTask(task, step);
            } else if (task.template() instanceof FindHoldingsTask step
                    && find(step.register())
                            .filter(found -> found.offersHoldingsTo(task.process()))
                            .isEmpty()) {
                findings.add(new Finding(
                        task.file(), task.element(), "entry-task.holdings", Map.of("register", step.register())));
            }
        }
        pack.forms().forEach((key, form) -> form.allFields().forEach(field -> checkField(key, field)));
        return findings;
    }

    private void checkField(String form, FormField field) {
        field.lookup().ifPresent(lookup -> {
            if (lookup.isRegister()) {
                checkLookup(form, field, lookup);
            } else if (lookup.source().startsWith(HoldingService.LOOKUP)) {
                checkHoldingLookup(form, field, lookup);
            }
        });
        field.aids()
                .showEntry()
                .map(source -> new FormField.Lookup(source, Map.of()))
                .filter(FormField.Lookup::isRegister)
                .ifPresent(shown -> checkLookup(form, field, shown));
    }

    /** A case gets the values in clear, so they must be public, and it must not publish those of a closed register. */
    private void checkService(RegisterDeclaration register, DateRule rule) {
        boolean valid = switch (rule.action()) {
            case DateRule.Update update -> true;
            case DateRule.Remind(Optional<String> service) ->
                service.map(key -> ProcessMetadata.of(pack.files(), key)
                                .flatMap(ProcessMetadata::startForm)
                                .isPresent())
                        .orElse(true);
            case DateRule.OpenCase(String service) ->
                ProcessMetadata.of(pack.files(), service)
                        .filter(process -> process.exOfficio() && (register.open() || !process.published()))
                        .filter(process -> process.messaging().fieldsAt(service).stream()
                                .allMatch(key -> register.field(key)
                                        .filter(field -> !field.personal())
                                        .isPresent()))
                        .isPresent();
        };
        if (!valid) {
            report(register.name(), DateRuleParser.ERROR_PREFIX + "service", rule.name());
        }
    }

    /** Reports unless a process of the pack may read the fields, and names the one that uses the form. */
    private boolean requireLookupRight(String form, FormField field, Declared register, Collection<String> fields) {
        if (pack.processes().stream().anyMatch(process -> deployed.allowsLookup(register, process, fields))) {
            return true;
        }
        String user = pack.processes().stream()
                .filter(key -> ProcessMetadata.of(pack.files(), key)
                        .filter(process -> process.startForm().equals(Optional.of(form))
                                || process.taskForms().containsValue(form))
                        .isPresent())
                .findFirst()
                .orElse(pack.processes().isEmpty() ? "" : pack.processes().getFirst());
        findings.add(noAccess(form + ".form", field.key(), register, user, fields));
        return false;
    }

    private static Finding noAccess(
            String file, String element, Declared register, String process, Collection<String> fields) {
        return new Finding(
                file,
                element,
                NO_ACCESS,
                Map.of(
                        "register", register.declaration().name(),
                        "department", register.declaration().custodian(),
                        "name", process,
                        "fields",
                                Stream.concat(Stream.of(register.declaration().key()), fields.stream())
                                        .filter(key -> register.declaration()
                                                .field(key)
                                                .isPresent())
                                        .distinct()
                                        .collect(Collectors.joining(", "))));
    }

    /** The holder gets these fields without a logged read, so they must not be personal or another custodian's. */
    private void checkDetails(RegisterDeclaration register, RegisterDeclaration.DocumentType type) {
        type.details()
                .filter(details -> Optional.ofNullable(declared.get(details.register()))
                        .map(Declared::declaration)
                        .filter(other -> !other.personal()
                                && !register.personal()
                                && other.custodian().equals(register.custodian()))
                        .filter(other -> details.fields().stream()
                                .allMatch(key -> !type.fields().contains(key)
                                        && other.field(key)
                                                .filter(field -> !field.personal())
                                                .isPresent()))
                        .isEmpty())
                .ifPresent(wrong -> report(register.name(), "declaration.document", type.name()));
    }

    /** See {@link DeploymentExtension#findDocumentFields}. */
    Map<String, Set<String>> findDocumentFields() {
        Map<String, Set<String>> byType = new HashMap<>();
        for (Declared one : declared.values()) {
            for (RegisterDeclaration.DocumentType type : one.declaration().documents()) {
                Set<String> names = byType.computeIfAbsent(type.name(), _ -> new HashSet<>());
                names.addAll(type.fields());
                type.details().ifPresent(details -> names.addAll(details.fields()));
                type.fields().stream()
                        .flatMap(key -> one.declaration().field(key).orElseThrow().items().stream())
                        .forEach(column -> names.add(column.key()));
            }
        }
        return byType;
    }

    /** Allows one register of companies, since a second could name other representatives for the same companies. */
    private void checkHolder(RegisterDeclaration register, RegisterDeclaration.HolderRule rule) {
        Optional<RegisterDeclaration> details =
                rule.details().map(declared::get).map(Declared::declaration).filter(other -> !other.personal());
        if (details.isPresent() != rule.details().isPresent()) {
            report(register.name(), DeclarationParser.HOLDER_ERROR, "details");
        }
        Stream.concat(Stream.of(rule.title()), rule.columns().stream())
                .filter(name -> register.field(name)
                        .or(() -> details.flatMap(other -> other.field(name)))
                        .map(FormField::personal)
                        .orElse(true))
                .forEach(name -> report(register.name(), DeclarationParser.HOLDER_ERROR, name));
        Stream.concat(declared.values().stream(), deployed.findAll().stream())
                .map(Declared::declaration)
                .filter(other -> rule.companies()
                        && other.listsCompanies()
                        && !other.name().equals(register.name()))
                .findFirst()
                .ifPresent(other -> report(register.name(), "declaration.companies", other.name()));
    }

    private void checkHoldingLookup(String form, FormField field, FormField.Lookup lookup) {
        String register = lookup.source().substring(HoldingService.LOOKUP.length());
        if (find(register).flatMap(found -> found.declaration().holder()).isEmpty()
                || !lookup.prefill().isEmpty()) {
            findings.add(new Finding(form + ".form", field.key(), "lookup.holding", Map.of("register", register)));
        } else {
            requireLookupRight(form, field, find(register).orElseThrow(), List.of());
        }
    }

    /** Finds the writes that the engine would refuse, because some path to them lacks a second person. */
    List<Finding> checkTwoPersonRule() {
        return pack.tasks().stream()
                .filter(task -> task.template() instanceof RegisterTask step
                        && step.writes()
                        && find(step.register())
                                .filter(found -> found.declaration().twoPersonRule())
                                .isPresent()
                        && !pack.paths().followsTwoStaff(task))
                .map(task -> new Finding(task.file(), task.element(), "entry-task.two-people", Map.of()))
                .toList();
    }

    /** Finds the steps that leave out an answer, so that the document after them prints an old value or none. */
    List<Finding> findUnstoredAnswers() {
        List<Finding> found = new ArrayList<>();
        for (Task task : pack.tasks()) {
            if (task.template() instanceof RegisterTask step
                    && step.writes()
                    && pack.paths().isFollowedBy(task, RegisterOperation.ISSUE.template())) {
                findPrintedAnswers(task.process(), step.register())
                        .filter(field -> !step.values().containsKey(field)
                                && !step.personalValues().containsKey(field))
                        .forEach(field -> found.add(new Finding(
                                task.file(), task.element(), "entry-task.unstored", Map.of("name", field))));
            }
        }
        return found;
    }

    /** Returns the fields that the process both asks for and prints, except those that identify the entry or its holder. */
    private Stream<String> findPrintedAnswers(String process, String register) {
        Optional<FormSchema> application = ProcessMetadata.of(pack.files(), process)
                .flatMap(ProcessMetadata::startForm)
                .map(pack.forms()::get);
        return find(register).map(Declared::declaration).stream()
                .flatMap(declaration -> pack.tasks().stream()
                        .flatMap(task -> task.process().equals(process)
                                        && task.template() instanceof RegisterTask step
                                        && step.register().equals(register)
                                ? step.document().flatMap(declaration::document).stream()
                                : Stream.empty())
                        .flatMap(type -> type.fields().stream())
                        .distinct()
                        .filter(field -> !field.equals(declaration.key())
                                && !declaration
                                        .holder()
                                        .map(RegisterDeclaration.HolderRule::field)
                                        .equals(Optional.of(field))
                                && application
                                        .flatMap(form -> form.field(field))
                                        .filter(asked -> !asked.readOnly())
                                        .isPresent()));
    }

    /** Lists the open registers that the pack declares or writes, with the fields and files that they publish. */
    List<Finding> findPublications() {
        Stream<String> written = pack.tasks().stream()
                .flatMap(task -> task.template() instanceof RegisterTask step && step.writes()
                        ? Stream.of(step.register())
                        : Stream.empty());
        return Stream.concat(declared.keySet().stream(), written)
                .distinct()
                .flatMap(name -> find(name).stream())
                .map(Declared::declaration)
                .filter(RegisterDeclaration::open)
                .flatMap(register -> Stream.concat(
                        describePublication(
                                register,
                                "publication.register",
                                register.fields().stream()
                                        .filter(field -> !field.personal())
                                        .map(FormField::key)
                                        .toList()),
                        describePublication(
                                register,
                                "publication.attachments",
                                register.notice().map(NoticeDesign::attachments).orElse(List.of()))))
                .toList();
    }

    private static Stream<Finding> describePublication(RegisterDeclaration register, String code, List<String> fields) {
        return fields.isEmpty()
                ? Stream.empty()
                : Stream.of(new Finding(
                        register.name() + RegisterDeclaration.SUFFIX,
                        "",
                        code,
                        Map.of("name", register.name(), "fields", String.join(", ", fields))));
    }

    /** Finds a register as it will be after this deployment. */
    Optional<Declared> find(String register) {
        return Optional.ofNullable(declared.get(register))
                .or(() -> deployed.find(register).filter(_ -> !removed().contains(register)));
    }

    boolean isPersonal(String register) {
        return find(register).filter(found -> found.declaration().personal()).isPresent();
    }

    private void checkLookup(String form, FormField field, FormField.Lookup lookup) {
        BiConsumer<String, String> report = (code, name) -> findings.add(
                new Finding(form + ".form", field.key(), code, Map.of("register", lookup.source(), "name", name)));
        Optional<Declared> register = find(lookup.source());
        if (register.isEmpty()) {
            report.accept("entry-task.unknown-register", "");
        } else if (register.get().declaration().personal()) {
            report.accept("entry-task.personal-lookup", "");
        } else if (requireLookupRight(
                form, field, register.get(), lookup.prefill().values())) {
            lookup.prefill().values().stream()
                    .filter(name -> register.get()
                            .declaration()
                            .field(name)
                            .map(FormField::personal)
                            .orElse(true))
                    .forEach(name -> report.accept("lookup.field", name));
        }
    }

    /** Returns the registers that the pack owns, but no longer declares. */
    private List<String> removed() {
        return deployed.findAll().stream()
                .filter(current -> pack.processes().contains(current.owner()))
                .map(current -> current.declaration().name())
                .filter(name -> !declared.containsKey(name))
                .toList();
    }

    private void checkTask(Task task, RegisterTask step) {
        BiConsumer<String, String> report = (code, name) -> findings.add(
                new Finding(task.file(), task.element(), code, Map.of("register", step.register(), "name", name)));
        Optional<Declared> register = find(step.register());
        if (register.isEmpty()) {
            report.accept("entry-task.unknown-register", "");
            return;
        }
        if (!register.get().supports(step)) {
            report.accept("entry-task.personal-register", "");
            return;
        }
        RegisterDeclaration declaration = register.get().declaration();
        if (!deployed.allows(register.get(), task.process(), step)) {
            if (step.operation() == RegisterOperation.FIND) {
                findings.add(noAccess(task.file(), task.element(), register.get(), task.process(), step.readFields()));
            } else {
                findings.add(new Finding(
                        task.file(),
                        task.element(),
                        "entry-task.no-right",
                        Map.of(
                                "register",
                                step.register(),
                                "name",
                                task.process(),
                                "owner",
                                register.get().owner())));
            }
        }
        if (task.sharded() && step.locks()) {
            report.accept("entry-task.sharded", "");
        }
        if (declaration.payee().isPresent() && step.writes()) {
            if (!pack.paths().followsTwoStaff(task)) {
                report.accept("entry-task.payee-approval", "");
            }
            if (!pack.paths().isFollowedBy(task, "sendNotice")) {
                report.accept("entry-task.payee-notice", "");
            }
        }
        step.document()
                .filter(name -> declaration.document(name).isEmpty())
                .ifPresent(name -> report.accept("entry-task.document", name));
        boolean reads = step.operation() == RegisterOperation.FIND;
        step.fields(step.values())
                .filter(name -> !reads || !DeclarationParser.BUILT_IN_FIELDS.contains(name))
                .filter(name -> declaration.field(name).map(FormField::personal).orElse(true)
                        || !reads && name.equals(declaration.key()))
                .forEach(name -> report.accept("entry-task.field", name));
        step.fields(step.personalValues())
                .filter(name ->
                        declaration.field(name).filter(FormField::personal).isEmpty())
                .forEach(name -> report.accept("entry-task.personal-field", name));
        declaration.fields().stream()
                .filter(field -> step.operation() == RegisterOperation.CREATE
                        && field.limits().required())
                .map(FormField::key)
                .filter(name -> !name.equals(declaration.key())
                        && !step.values().containsKey(name)
                        && !step.personalValues().containsKey(name))
                .forEach(name -> report.accept("entry-task.required", name));
    }

    private void checkMigration(Declared current, Declared next) {
        RegisterDeclaration before = current.declaration();
        RegisterDeclaration after = next.declaration();
        String name = before.name();
        if (!pack.processes().contains(current.owner())) {
            report(name, "declaration.owned", current.owner());
            return;
        }
        if (current.file().equals(next.file()) || latestEntries(name, 1).isEmpty()) {
            return;
        }
        int earlierFindings = findings.size();
        if (!before.payee().equals(after.payee())) {
            report(name, "migration.fixed", "payee"); // one person may have written the entries so far
        }
        if (!before.key().equals(after.key()) || before.visibility() != after.visibility()) {
            report(name, "migration.fixed", before.visibility() == after.visibility() ? "key" : "visibility");
        } else if (before.personal() && !keyCheck(before).equals(keyCheck(after))) {
            report(name, "migration.fixed", "key"); // the check's standard form decides the references
        }
        if (before.twoPersonRule() && !after.twoPersonRule()) {
            report(name, "migration.fixed", "twoPersonRule");
        }
        before.fields().stream()
                .filter(field -> !isKept(field, after.fields()))
                .forEach(field -> report(name, "migration.field", field.key()));
        boolean stricter =
                !before.invariants().entrySet().containsAll(after.invariants().entrySet())
                        || after.fields().stream().anyMatch(field -> mayReject(before.field(field.key()), field));
        if (findings.size() == earlierFindings
                && (stricter
                        || !before.indexes().equals(after.indexes())
                        || !before.dateRules().containsAll(after.dateRules()))) {
            recheckEntries(after);
        }
    }

    private static Optional<String> keyCheck(RegisterDeclaration declaration) {
        return declaration.field(declaration.key()).flatMap(FormField::check);
    }

    private static boolean isKept(FormField field, List<FormField> after) {
        return after.stream()
                .anyMatch(same -> same.key().equals(field.key())
                        && same.kind() == field.kind()
                        && same.personal() == field.personal()
                        && field.items().stream().allMatch(item -> isKept(item, same.items())));
    }

    /** Returns whether a field may reject a value that was valid so far. */
    private static boolean mayReject(Optional<FormField> before, FormField after) {
        return before.map(old -> !old.limits().equals(after.limits())
                        || !old.check().equals(after.check())
                        || !old.items().equals(after.items())
                        || !after.options().isEmpty()
                                && (old.options().isEmpty() || !after.options().containsAll(old.options())))
                .orElse(after.limits().required());
    }

    private void recheckEntries(RegisterDeclaration declaration) {
        List<EntryVersion> entries = latestEntries(declaration.name(), MAX_MIGRATED + 1);
        if (entries.size() > MAX_MIGRATED) {
            report(declaration.name(), "migration.too-many", String.valueOf(MAX_MIGRATED));
            return;
        }
        EntryFactory factory =
                new EntryFactory(declaration, new FormInputValidator(pack.fieldChecks()), ZoneOffset.UTC, now(), "");
        // Analysts may not read a closed register, so the finding names the rule and not the entry.
        entries.stream()
                .filter(entry -> !entry.closed())
                .flatMap(entry -> factory.recheck(entry).stream())
                .map(problem ->
                        problem.details().getOrDefault("name", problem.field()).toString())
                .distinct()
                .forEach(rule -> report(declaration.name(), "migration.entries", rule));
    }

    private List<EntryVersion> latestEntries(String register, int limit) {
        return new EntryRepository(connection, register)
                .searchKeys("", "", limit).stream()
                        .map(EntryRepository.Match::entry)
                        .toList();
    }

    private void report(String register, String code, String name) {
        findings.add(new Finding(register + RegisterDeclaration.SUFFIX, "", code, Map.of("name", name)));
    }

    /** Stores the changed declarations. Checks them again under the locks, since a case may have written meanwhile. */
    void deploy() {
        List<String> removed = removed();
        List<Declared> changed = declared.values().stream()
                .filter(next -> deployed.find(next.declaration().name())
                        .filter(current -> current.file().equals(next.file())
                                && current.processes().equals(next.processes()))
                        .isEmpty())
                .toList();
        removed.forEach(name -> new EntryRepository(connection, name).lockAll());
        changed.forEach(
                next -> new EntryRepository(connection, next.declaration().name()).lockAll());
        if (!check().isEmpty()) {
            throw new EngineException.ModelRefused(findings);
        }
        removed.forEach(deployed::delete);
        removed.forEach(name -> endGrants(name, grant -> true)); // a later register of that name may be another's
        changed.forEach(this::store);
    }

    private void endGrants(String register, Predicate<RegisterAccessService.Grant> which) {
        GrantRepository grants = new GrantRepository(connection);
        grants.findAll().stream()
                .filter(grant ->
                        grant.register().equals(register) && grant.state() != RegisterAccessService.State.ENDED)
                .filter(which)
                .forEach(grant -> CaseEventRecorder.annotate(
                        connection, grants.change(grant, RegisterAccessService.State.ENDED, grant.approvers())));
    }

    /** Applies new and changed rules to the existing entries. */
    private void scheduleDateRules(RegisterDeclaration declaration) {
        DueRuleRepository queue = new DueRuleRepository(connection);
        List<DateRule> before = deployed.find(declaration.name())
                .map(current -> current.declaration().dateRules())
                .orElse(List.of());
        before.stream()
                .filter(rule -> declaration.dateRule(rule.name()).isEmpty())
                .forEach(rule -> queue.deleteAll(declaration.name(), rule.name()));
        declaration.dateRules().stream()
                .filter(rule -> !before.contains(rule))
                .forEach(rule -> latestEntries(declaration.name(), MAX_MIGRATED)
                        .forEach(entry -> queue.reschedule(
                                before.stream()
                                        .filter(old -> old.name().equals(rule.name()))
                                        .findFirst(),
                                rule,
                                entry)));
    }

    private void store(Declared next) {
        RegisterDeclaration declaration = next.declaration();
        EntryRepository entries = new EntryRepository(connection, declaration.name());
        entries.createLocks();
        Set<String> indexed = deployed.find(declaration.name())
                .map(current -> current.declaration().indexes())
                .orElse(Set.of());
        indexed.stream().filter(field -> !declaration.indexes().contains(field)).forEach(entries::dropIndex);
        declaration.indexes().stream()
                .filter(field -> !indexed.contains(field))
                .forEach(field ->
                        latestEntries(declaration.name(), MAX_MIGRATED).forEach(entry -> entries.index(field, entry)));
        scheduleDateRules(declaration);
        deployed.find(declaration.name())
                .filter(current -> !current.declaration().custodian().equals(declaration.custodian()))
                .ifPresent(handedOver -> endGrants(declaration.name(), RegisterAccessService.Grant::isWaiting));
        deployed.save(next);
        CaseEventRecorder.annotate(
                connection,
                new BusinessTransition("register-declared", now())
                        .publish()
                        .with("register", declaration.name())
                        .with("file", ModelFiles.hash(next.file()))
                        .with("text", next.file())
                        .with("processes", next.processes()));
    }

    private static Instant now() {
        return EngineTransaction.now();
    }
}
