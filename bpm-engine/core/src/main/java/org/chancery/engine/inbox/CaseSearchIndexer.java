package org.chancery.engine.inbox;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.operaton.bpm.engine.impl.history.event.HistoricVariableUpdateEventEntity;
import org.operaton.bpm.engine.impl.history.event.HistoryEvent;
import org.operaton.bpm.engine.impl.history.event.HistoryEventTypes;
import org.operaton.bpm.engine.impl.history.handler.HistoryEventHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates the {@link SearchTermRepository} in every transaction that changes a public text field of a case.
 * Thread-safe.
 */
public final class CaseSearchIndexer implements HistoryEventHandler {

    private static final Logger LOG = LoggerFactory.getLogger(CaseSearchIndexer.class);

    private final InstantSource clock;
    private final Map<String, Set<String>> fields = new ConcurrentHashMap<>();
    private volatile DeploymentResourceCache files;

    public CaseSearchIndexer(InstantSource clock) {
        this.clock = clock;
    }

    /** Must be called after the process engine is built and before it runs a process. */
    public void initialize(DeploymentResourceCache deployed) {
        files = deployed;
    }

    @Override
    public void handleEvents(List<HistoryEvent> events) {
        events.forEach(this::handleEvent);
    }

    @Override
    public void handleEvent(HistoryEvent event) {
        if (event instanceof HistoricVariableUpdateEventEntity variable
                && changesTextOfRoot(variable)
                && indexedFields(variable.getProcessDefinitionId()).contains(variable.getVariableName())) {
            Connection connection = CommandTransactionRunner.connection();
            SearchTermRepository terms = new SearchTermRepository(connection);
            String root = variable.getExecutionId();
            terms.put(
                    root,
                    variable.getVariableName(),
                    text(variable),
                    terms.lock(root).orElseGet(clock::instant));
        }
    }

    private static boolean changesTextOfRoot(HistoricVariableUpdateEventEntity variable) {
        boolean changes = variable.isEventOfType(HistoryEventTypes.VARIABLE_INSTANCE_UPDATE)
                || variable.isEventOfType(HistoryEventTypes.VARIABLE_INSTANCE_CREATE)
                        && !text(variable).isEmpty();
        return changes
                && variable.getProcessDefinitionId() != null
                && Objects.requireNonNullElse(variable.getRootProcessInstanceId(), variable.getProcessInstanceId())
                        .equals(variable.getExecutionId());
    }

    private static String text(HistoricVariableUpdateEventEntity variable) {
        return "string".equals(variable.getSerializerName())
                ? Objects.requireNonNullElse(variable.getTextValue(), "")
                : "";
    }

    /** Returns the keys of the public text fields in all forms of a process, and of the numbers that it issues. */
    private Set<String> indexedFields(String definitionId) {
        try {
            Set<String> cached = fields.get(definitionId);
            if (cached == null) {
                cached = loadIndexedFields(definitionId);
                fields.put(definitionId, cached);
            }
            return cached;
        } catch (RuntimeException e) { // an unreadable form must not block the case
            InboxLayoutCache.rethrowIfDatabaseFailure(e);
            LOG.warn("The forms of {} cannot be read; its cases are found by their number only", definitionId, e);
            return Set.of();
        }
    }

    private Set<String> loadIndexedFields(String definitionId) {
        ProcessMetadata process = files.process(definitionId);
        Stream<String> inForms = Stream.concat(process.startForm().stream(), process.taskForms().values().stream())
                .flatMap(form -> files.form(definitionId, form).fields().stream())
                .filter(field -> field.kind() == FormField.Kind.TEXT && !field.personal())
                .map(FormField::key);
        return Stream.concat(inForms, process.templateResults().stream()).collect(Collectors.toUnmodifiableSet());
    }
}
