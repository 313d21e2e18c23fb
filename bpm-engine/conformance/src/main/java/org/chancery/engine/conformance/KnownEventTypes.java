package org.chancery.engine.conformance;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The event types that this witness knows. Many of them have no rule to check. */
public final class KnownEventTypes {

    private static final String CORE = """
            started completed cancelled passed taken variable entered decision status job-failed retries incident
            incident-resolved claimed assigned released delegated stood-in defects-notice attached attachment-withdrawn
            content-kept draft-saved commented comment-withdrawn mentions-read internal-status filter-saved
            filter-removed inbox-option-set clock-started clock-paused clock-resumed clock-lapsed clock-stopped
            clock-extended clock-escalated deadlines calendar-set retried edited course-changed restarted
            version-changed case-suspended case-resumed batch-item-failed incident-noted service-suspended
            service-resumed batch-requested batch-paused batch-resumed batch-cancelled batch-repeated modified migrated
            moved deviation-proposed deviation-recorded erasure-requested erasure-declined erasure-confirmed erased
            deployed deployment-refused model-draft-begun model-draft-taken-over model-draft-discarded model-draft-saved
            model-draft-named model-draft-commented model-comment-resolved release-proposed release-approved
            release-in-force release-returned release-revoked release-failed release-withdrawn release-rule-applied
            migration-approved enrolled placed department-saved department-removed position-saved position-removed
            substitution-set substitution-ended logins account-changed passkey-added passkey-removed delays-notified
            access-logs-expired reminders-due request-opened request-closed sent-back message-posted cases-archived
            notifications-read notifications-taken notifications-settled contact-offered contact-code-missed contact-set
            contact-removed ledger-added anchored adopted reserved message-sent message-received message-refused
            message-delivered message-returned nodes-proposed nodes-declined nodes-confirmed key-added key-retired
            key-compromised group-key-renewed voter-key-renewed node-key schema-created schema-changed state-hashed
            rows-restored changed party-joined invitation-replaced subject-erasure-requested subject-erasure-declined
            recused reopened applied-again document-delayed documents-ready
            subject-erasure-confirmed subject-erased application-withdrawn filed-on-behalf legal-hold-placed
            legal-hold-released service-times-published roster-changed""";

    /** Those of the core and of the modules that this witness has installed. */
    public static final Set<String> ALL = Stream.concat(
                    Stream.of(CORE.split("\\s+")),
                    ModuleCheckerRunner.EXTENSIONS.stream()
                            .flatMap(module -> Stream.concat(
                                    module.nonFlowTransitions().stream(), module.eventsWithoutCase().stream())))
            .collect(Collectors.toUnmodifiableSet());

    private KnownEventTypes() {}
}
