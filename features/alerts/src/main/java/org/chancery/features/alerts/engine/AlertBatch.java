package org.chancery.features.alerts.engine;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertService.Breach;
import org.chancery.features.alerts.AlertWriter;
import org.chancery.features.alerts.Audience;

/** Writes departments' alerts within one transaction. */
record AlertBatch(ModuleContext context, Connection connection, Instant now) implements AlertWriter.Batch {

    @Override
    public Optional<String> report(Audience audience, Breach breach) {
        AlertRepository alerts = new AlertRepository(connection);
        List<AlertHistory> active = alerts.findActive(breach.rule(), breach.subject());
        List<AlertHistory> known = active.isEmpty()
                ? alerts.findLatest(breach.rule(), breach.subject()).stream().toList()
                : active;
        List<String> added = breach.members().stream()
                .filter(member -> known.stream()
                        .noneMatch(alert -> alert.breach().members().contains(member)))
                .toList();
        if (added.isEmpty() && known.stream().anyMatch(alert -> alert.priority() <= breach.priority())) {
            return Optional.empty();
        }
        Optional<AlertHistory> target = active.stream()
                .filter(alert -> alert.breach().members().size() + added.size() <= AlertService.MAX_MEMBERS)
                .findFirst();
        AlertEventRecorder recorder =
                recorder(target.map(AlertHistory::id).orElseGet(() -> RecordId.format(UUID.randomUUID())));
        if (target.isEmpty()) {
            recorder.raise(audience, breach, active.isEmpty() ? breach.members() : added);
        } else {
            recorder.addMembers(target.get(), added, Optional.of(breach.evidence()));
            for (int level = target.get().priority(); level > breach.priority(); level--) {
                recorder.write(AlertEventType.ESCALATED, "");
            }
        }
        return Optional.of(recorder.alert());
    }

    @Override
    public void openCase(String alert) {
        AlertHistory history = new AlertRepository(connection).get(alert);
        if (!history.isCleared()
                && (history.caseNumber().isEmpty() || history.nextCase().isPresent())) {
            recorder(alert).linkCase(context, history, "");
        }
    }

    private AlertEventRecorder recorder(String alert) {
        return new AlertEventRecorder(connection, Optional.empty(), alert, now);
    }
}
