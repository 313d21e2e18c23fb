package org.chancery.features.access.engine;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.authorization.WriteRateLimiter;
import org.chancery.engine.form.FormField;
import org.chancery.engine.form.FormSchema;
import org.chancery.engine.module.ModuleContext;
import org.chancery.features.access.TrackerEntry;
import org.chancery.features.access.TrackerService;

/** Appends on the leader, and opens the review of an emergency read in the same record. */
record DefaultAccessLogService(AccessContext context, WriteRateLimiter emergencies) implements AccessLogService {

    private static final int EMERGENCIES_PER_HOUR = 60;

    private static final Actor OFFICE = new Actor(Actor.NO_APPLICANT, "", Set.of(), Set.of());

    DefaultAccessLogService(AccessContext context) {
        this(context, new WriteRateLimiter(context.module().clock(), EMERGENCIES_PER_HOUR, "access.rate-limited"));
    }

    @Override
    public List<String> append(List<PendingEntry> entries) {
        // An emergency comes in a call of its own. One review covers all its entries.
        Optional<PendingEntry> emergency = entries.stream()
                .filter(pending -> pending.entry().kind() == TrackerEntry.Kind.EMERGENCY_READ)
                .findFirst();
        emergency.ifPresent(pending -> emergencies.acquire(pending.details().reader(), 1));
        context.keys().getOrCreate(entries.stream().map(PendingEntry::log).toList()); // before any row is locked
        return context.module().transactions().runWithRetry(connection -> {
            List<String> refused = new AccessLogRepository(connection, context.keys()).append(entries, context.now());
            emergency.filter(any -> refused.isEmpty()).ifPresent(pending -> openReview(connection, pending));
            return refused;
        });
    }

    /** Does nothing if an earlier attempt has opened it. */
    private void openReview(Connection connection, PendingEntry pending) {
        ModuleContext module = context.module();
        String request = "access " + pending.entry().id();
        if (module.cases().starter().isOpened(connection, request)) {
            return;
        }
        Map<String, Object> values = Map.of(
                "entry",
                pending.entry().id(),
                "department",
                pending.entry().department(),
                "log",
                EntryCodec.write(pending.log()));
        FormSchema form = new FormSchema(
                TrackerService.REVIEW,
                values.keySet().stream().sorted().map(FormField::result).toList());
        module.cases()
                .starter()
                .prepareOpening(
                        OFFICE,
                        module.models().requireLatestActive(TrackerService.REVIEW),
                        form,
                        values,
                        request,
                        (same, number) -> {})
                .apply(connection);
    }
}
