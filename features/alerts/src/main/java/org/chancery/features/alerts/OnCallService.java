package org.chancery.features.alerts;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Actor.Role.ANALYST;
import static org.chancery.engine.api.Actor.Role.AUDITOR;
import static org.chancery.engine.api.Actor.Role.CITY_OPERATOR;
import static org.chancery.engine.api.Permission.Check.TWIN;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;

/**
 * Manages the rota of the city's operators, and decides who must be notified of which alert. Thread-safe.
 *
 * <p>An unacknowledged alert goes to the primary operators. Its first escalation adds the backups, and a second
 * adds all operators. A level without a reachable operator is skipped. Whoever starts a shift receives the alerts that
 * are still unacknowledged.
 */
public interface OnCallService {

    /** The recipient that stands for the webhook, which receives each alert's latest change of state. */
    String WEBHOOK = "";

    int MAX_WEEKS = 52;

    enum Level {
        PRIMARY,
        BACKUP
    }

    /** @param until exclusive */
    record Shift(String person, Level level, Instant from, Instant until) {

        public boolean covers(Instant time) {
            return !time.isBefore(from) && time.isBefore(until);
        }
    }

    /**
     * Identifies a notification.
     *
     * @param step the index of its cause in the alert's {@linkplain AlertService#history history}; for a reminder, the
     *     negated index of the silence that has ended
     * @param recipient a person id, or {@link #WEBHOOK}
     */
    record NoticeKey(String alert, int step, String recipient) {}

    record Notice(NoticeKey key, AlertService.Alert alert, AlertService.HistoryEntry cause) {}

    record Delivery(NoticeKey key, Instant at) {}

    /** Returns the current and future shifts by id, earliest first. */
    @Permission(roles = {CITY_OPERATOR, ADMINISTRATOR, AUDITOR})
    Map<String, Shift> listShifts(Actor actor);

    /**
     * Adds up to {@link #MAX_WEEKS} shifts. One that already exists is ignored.
     *
     * @throws EngineException.InvalidInput unless each is a city operator's, has not ended, and lasts at most 31 days
     */
    @Permission(roles = {CITY_OPERATOR, ADMINISTRATOR})
    @Command("on-call.add")
    void addShifts(Actor actor, List<Shift> shifts);

    @Permission(roles = {CITY_OPERATOR, ADMINISTRATOR})
    @Command("on-call.remove")
    void removeShift(Actor actor, String id);

    /** Returns the notifications that were sent for one of the city's alerts, oldest first. */
    @Permission(roles = {CITY_OPERATOR, ANALYST, AUDITOR, ADMINISTRATOR})
    List<Delivery> listDeliveries(Actor actor, String alert);

    /**
     * Returns the notifications that are due and not yet {@linkplain #recordDelivered delivered}, most urgent first.
     *
     * @param reachable the operators who have an address, and {@link #WEBHOOK} if there is one
     */
    @Permission(TWIN)
    List<Notice> findDue(Actor twin, Set<String> reachable);

    @Permission(TWIN)
    @Command("on-call.delivered")
    void recordDelivered(Actor twin, List<NoticeKey> notices);
}
