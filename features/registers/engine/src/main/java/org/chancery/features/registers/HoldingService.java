package org.chancery.features.registers;

import static org.chancery.engine.api.Permission.Check.NODE;
import static org.chancery.engine.api.Permission.Check.OBJECT;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.Permission;
import org.chancery.engine.spi.module.CompanyExtension.Company;

/**
 * Finds what a person or company holds: the entries that name them, in the registers with a
 * {@link RegisterDeclaration.HolderRule}. Thread-safe; see {@link EngineException} for errors.
 */
public interface HoldingService {

    /**
     * Starts the {@code lookup} of a field whose value the applicant picks from their entries in a register. Other values
     * are accepted too, so the process still checks who holds the entry.
     */
    String LOOKUP = "holding:";

    /** The most entries that are listed from one register. */
    int MAX_PER_REGISTER = 200;

    /**
     * An entry as its holder sees it today.
     *
     * @param definitionId the service whose texts translate the register
     * @param company whether it is a company, which the holder represents
     * @param columns the key first, unless it is the title
     * @param services the keys of the services that the user can start for it
     */
    record Holding(
            String register,
            String definitionId,
            String key,
            boolean company,
            Column title,
            List<Column> columns,
            List<BalanceExtension.Balance> balances,
            List<String> services,
            List<Reminder> reminders) {}

    /**
     * A {@link DateRule}'s reminder that applies today.
     *
     * @param texts by language tag
     * @param service the key of the service that the reminder links to
     */
    record Reminder(String rule, Map<String, String> texts, Optional<String> service) {}

    /** @param label the label in the declaration; the pack's texts may translate it */
    record Column(String key, String label, Object value) {}

    /**
     * Returns the holdings of the verified user, or of a principal. An agent gets only those that the application forms
     * of their mandate's services ask for.
     *
     * @param holder the user's person id, or a principal's id
     * @throws EngineException.NotPermitted if the user may not act for that principal
     */
    @Permission(OBJECT)
    List<Holding> list(Actor user, String holder);

    @Permission(NODE)
    Optional<Company> findCompany(String code);

    /** Returns the codes of the companies whose legal representative has this identity number. */
    @Permission(NODE)
    List<String> findRepresented(String identifier);

    /** Returns the public values of a holder's entries by key, as the current command sees them. */
    @Permission(NODE)
    Map<String, Map<String, Object>> findEntries(RegisterDeclaration register, String identifier);

    /** Returns a person's holdings in one register, as the current command sees them. */
    @Permission(NODE)
    List<Holding> findHoldings(String register, String identifier);

    /** Reads the entries that have changed, so that the next query need not wait for that. */
    @Permission(NODE)
    void updateIndex();
}
