package org.chancery.features.registers.engine;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.engine.api.Actor;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.registers.RegisterDeclaration;

/** Accesses the deployed declarations. */
record DeclarationRepository(Connection connection) {

    private static final int MAX_CACHED = 200;
    private static final Map<String, RegisterDeclaration> PARSED = new ConcurrentHashMap<>();

    /** @param processes those of the owning pack, the main one first */
    record Declared(RegisterDeclaration declaration, List<String> processes, String file) {

        String owner() {
            return processes.getFirst();
        }

        Set<String> writers() {
            Set<String> all = new TreeSet<>(processes);
            all.addAll(declaration.writers());
            return all;
        }

        /** Returns whether the process may read the public fields. */
        boolean allowsLookup(String process) {
            return declaration.open()
                    || writers().contains(process)
                    || declaration.readers().contains(process);
        }

        /** Returns whether the entries are verified payees whom the process may pay. */
        boolean offersPayeesTo(String process) {
            return declaration.payee().isPresent()
                    && (writers().contains(process) || declaration.readers().contains(process));
        }

        /** Only the declaration can allow a search by holder, even in an open register. */
        boolean offersHoldingsTo(String process) {
            return declaration.holder().isPresent()
                    && (writers().contains(process) || declaration.readers().contains(process));
        }

        /** Returns false for a task that would reveal something about a personal register's entry. */
        boolean supports(RegisterTask task) {
            return !declaration.personal()
                    || task.operation() == RegisterOperation.FIND
                            && !task.locks()
                            && task.values().isEmpty()
                            && task.foundIn().isEmpty();
        }

        /** Personal values need the owner's permission even in an open register. */
        boolean allows(String process, RegisterTask task) {
            return writers().contains(process)
                    || task.operation() == RegisterOperation.FIND
                            && (declaration.readers().contains(process)
                                    || declaration.open()
                                            && task.personalValues().isEmpty());
        }

        boolean isCustodian(Actor actor) {
            return actor.worksIn(declaration.custodian());
        }
    }

    /** Returns whether the declaration, or a grant of its custodian, allows the task. */
    boolean allows(Declared register, String process, RegisterTask task) {
        return register.allows(process, task)
                || task.operation() == RegisterOperation.FIND
                        && new GrantRepository(connection).covers(register.declaration(), process, task.readFields());
    }

    /** Returns whether the process may know the keys, and read these public fields. */
    boolean allowsLookup(Declared register, String process, Collection<String> fields) {
        return register.allowsLookup(process)
                || new GrantRepository(connection).covers(register.declaration(), process, fields);
    }

    Optional<Declared> find(String name) {
        return Jdbc.first(
                connection, "select * from CH_REGISTER_DECLARATION where NAME_ = ?", DeclarationRepository::read, name);
    }

    List<Declared> findAll() {
        return Jdbc.query(
                connection, "select * from CH_REGISTER_DECLARATION order by NAME_", DeclarationRepository::read);
    }

    /** Returns the latest version of the owning service, which has the register's texts. */
    String definitionId(Declared declared) {
        return EngineTransaction.of(connection)
                .findVersions(declared.owner())
                .getFirst()
                .definitionId();
    }

    void save(Declared declared) {
        delete(declared.declaration().name());
        Jdbc.update(
                connection,
                "insert into CH_REGISTER_DECLARATION (NAME_, PROCESSES_, FILE_) values (?, ?, ?)",
                declared.declaration().name(),
                String.join(" ", declared.processes()),
                declared.file());
    }

    void delete(String name) {
        Jdbc.update(connection, "delete from CH_REGISTER_DECLARATION where NAME_ = ?", name);
    }

    static RegisterDeclaration parse(String file) {
        if (PARSED.size() > MAX_CACHED) {
            PARSED.clear();
        }
        return PARSED.computeIfAbsent(file, DeclarationParser::parse);
    }

    private static Declared read(ResultSet row) throws SQLException {
        String file = row.getString("FILE_");
        return new Declared(parse(file), List.of(row.getString("PROCESSES_").split(" ")), file);
    }
}
