package org.chancery.features.monitors.engine;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.engine.BookParser;
import org.chancery.features.accounts.engine.BookRepository;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.engine.RegisterReader;

/** Checks that everything a pack's monitors name exists, and that the pack may read it (I8). */
final class MonitorValidator {

    private static final Map<String, String> DMN_TYPES = Map.of(
            "string",
            Monitor.STRING,
            "boolean",
            Monitor.BOOLEAN,
            "number",
            Monitor.NUMBER,
            "integer",
            Monitor.NUMBER,
            "long",
            Monitor.NUMBER,
            "double",
            Monitor.NUMBER);

    private final Connection connection;
    private final ModelFiles pack;
    private final String process;

    /** @param process the pack's main process */
    MonitorValidator(Connection connection, ModelFiles pack, String process) {
        this.connection = connection;
        this.pack = pack;
        this.process = process;
    }

    /** Returns the first error of each monitor. */
    List<Finding> check() {
        List<Finding> findings = new ArrayList<>();
        for (String file : pack.filterBySuffix(Monitor.SUFFIX).keySet()) {
            try {
                check(MonitorParser.parse(pack, file, process));
            } catch (NotPermitted invalid) {
                findings.add(new Finding(file, "", invalid.code(), invalid.details()));
            }
        }
        return findings;
    }

    /** @throws EngineException.ModelRefused if one has an error */
    List<Monitor> parseAll() {
        List<Finding> findings = check();
        if (!findings.isEmpty()) {
            throw new EngineException.ModelRefused(findings);
        }
        return pack.filterBySuffix(Monitor.SUFFIX).keySet().stream()
                .map(file -> MonitorParser.parse(pack, file, process))
                .toList();
    }

    private void check(Monitor monitor) {
        checkWatch(monitor);
        Map<String, String> types = monitor.watch().inputs();
        monitor.measures().forEach((name, measure) -> {
            measure.keys().forEach(key -> require(Monitor.STRING.equals(types.get(key)), "monitor.key", key));
            types.put(name, checkMeasure(monitor, measure));
        });
        monitor.decision().table().inputs().forEach((input, type) -> {
            require(types.containsKey(input), "monitor.input", input);
            require(
                    DMN_TYPES.getOrDefault(type, types.get(input)).equals(types.get(input)),
                    "monitor.input-type",
                    input);
        });
        monitor.caseFields()
                .forEach(field -> require(
                        types.containsKey(field) || MonitorCaseStarter.BUILT_IN.contains(field),
                        "monitor.input",
                        field));
        monitor.decision()
                .rows()
                .values()
                .forEach(row -> require(!row.opensCase() || !monitor.service().isEmpty(), "monitor.row", row.id()));
    }

    private void checkWatch(Monitor monitor) {
        switch (monitor.watch()) {
            case Monitor.Entries entries -> requireRegister(monitor, entries.register());
            case Monitor.Transfers transfers -> requireTypes(monitor, transfers.from(), transfers.to());
            case Monitor.Chains chains -> requireTypes(monitor, chains.from(), chains.to());
            case Monitor.Daily daily ->
                require(requireTypes(monitor, daily.type()).hasLimit(daily.type()), "monitor.daily", daily.type());
        }
    }

    /** Returns the measure's DMN type. */
    private String checkMeasure(Monitor monitor, Measure measure) {
        switch (measure) {
            case Measure.Field field -> {
                return typeOf(monitor, field.register(), field.field());
            }
            case Measure.Distance distance ->
                distance.fields()
                        .forEach(field -> require(
                                typeOf(monitor, distance.register(), field).equals(Monitor.STRING),
                                "monitor.field",
                                field));
            case Measure.Window window -> requireTypes(monitor, window.with());
            case Measure.Balance balance -> requireTypes(monitor);
        }
        return Monitor.NUMBER;
    }

    private Book requireTypes(Monitor monitor, String... types) {
        String name = monitor.watch().book();
        Book book = Optional.ofNullable(pack.texts().get(name + Book.SUFFIX))
                .map(BookParser::parse)
                .orElseGet(() -> requireDeployedBook(connection, monitor));
        requireAudienceReads(book, monitor);
        for (String type : types) {
            require(
                    type.isEmpty() || book.types().containsKey(type) && !book.isPerCase(type),
                    "monitor.account-type",
                    type);
        }
        return book;
    }

    /** Also called for each batch, because another pack may have withdrawn the right. */
    static Book requireDeployedBook(Connection connection, Monitor monitor) {
        Book book = new BookRepository(connection)
                .find(monitor.watch().book())
                .filter(declared -> declared.book().published() || declared.allows(monitor.process()))
                .orElseThrow(() -> new NotPermitted(
                        "monitor.book", Map.of("name", monitor.watch().book())))
                .book();
        requireAudienceReads(book, monitor);
        return book;
    }

    private static void requireAudienceReads(Book book, Monitor monitor) {
        String department = monitor.audience().department();
        require(
                book.published()
                        || book.custodian().equals(department)
                        || book.readers().contains(department),
                "monitor.audience",
                department);
    }

    private RegisterDeclaration requireRegister(Monitor monitor, String name) {
        return requireReadable(
                monitor,
                name,
                Optional.ofNullable(pack.texts().get(name + RegisterDeclaration.SUFFIX))
                        .map(RegisterReader::parse)
                        .or(() -> new RegisterReader(connection).findReadable(name, process)));
    }

    /** An alert's evidence shows values of the register, so the audience must be able to read it too. */
    static RegisterDeclaration requireReadable(Monitor monitor, String name, Optional<RegisterDeclaration> found) {
        RegisterDeclaration register = found.filter(declared -> !declared.personal())
                .orElseThrow(() -> new NotPermitted("monitor.register", Map.of("name", name)));
        String department = monitor.audience().department();
        require(
                register.visibility() == RegisterDeclaration.Visibility.OPEN
                        || register.custodian().equals(department),
                "monitor.audience",
                department);
        return register;
    }

    private String typeOf(Monitor monitor, String register, String field) {
        return requireRegister(monitor, register)
                .field(field)
                .filter(found -> !found.personal())
                .map(found -> found.kind().valueKind().name().toLowerCase(Locale.ROOT))
                .orElseThrow(() -> new NotPermitted("monitor.field", Map.of("name", field)));
    }

    static void require(boolean valid, String code, String name) {
        if (!valid) {
            throw new NotPermitted(code, Map.of("name", name));
        }
    }
}
