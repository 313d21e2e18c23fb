package org.chancery.engine.flow;

import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.model.timer.TimerSchedule;
import org.chancery.engine.operaton.SharedSchemaBpmnParse;
import org.chancery.engine.scripting.OfficeZone;
import org.chancery.engine.scripting.ReadOnlyExpression;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.delegate.Expression;
import org.operaton.bpm.engine.delegate.VariableScope;
import org.operaton.bpm.engine.impl.bpmn.behavior.ParallelMultiInstanceActivityBehavior;
import org.operaton.bpm.engine.impl.bpmn.parser.BpmnParser;
import org.operaton.bpm.engine.impl.bpmn.parser.MessageDefinition;
import org.operaton.bpm.engine.impl.core.variable.mapping.value.ParameterValueProvider;
import org.operaton.bpm.engine.impl.el.ElValueProvider;
import org.operaton.bpm.engine.impl.el.FixedValue;
import org.operaton.bpm.engine.impl.jobexecutor.TimerDeclarationImpl;
import org.operaton.bpm.engine.impl.jobexecutor.TimerDeclarationType;
import org.operaton.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;
import org.operaton.bpm.engine.impl.pvm.delegate.CompositeActivityBehavior;
import org.operaton.bpm.engine.impl.pvm.process.ActivityImpl;
import org.operaton.bpm.engine.impl.pvm.process.ScopeImpl;
import org.operaton.bpm.engine.impl.task.TaskDefinition;
import org.operaton.bpm.engine.impl.util.ClockUtil;
import org.operaton.bpm.engine.impl.util.xml.Element;

/** Parses a model with this package's timers and joins, and without other vendors' extension elements. */
final class ControlFlowBpmnParse extends SharedSchemaBpmnParse {

    private static final Set<String> EXTENSIONS =
            Set.of(BpmnParser.CAMUNDA_BPMN_EXTENSIONS_NS, BpmnParser.OPERATON_BPMN_EXTENSIONS_NS);

    /** What fits the engine's columns. */
    private static final String NAME = "(?s).{1,255}";

    private static final String PRIORITY = "[-+]?\\d{1,9}";

    private final boolean startTimers;
    /** The start events that take over the asynchronous continuation of their event subprocess. */
    private final Set<Element> asyncStarts = new HashSet<>();

    ControlFlowBpmnParse(BpmnParser parser, boolean startTimers) {
        super(parser);
        this.startTimers = startTimers;
    }

    @Override
    protected void parseRootElement() {
        removeForeignExtensions(rootElement);
        super.parseRootElement();
        for (ProcessDefinitionEntity process : getProcessDefinitions()) {
            JoinSession.install(process);
            correctPauses(process);
            if (!startTimers) {
                process.setProperty(PROPERTYNAME_START_TIMER, List.of());
            }
        }
    }

    /** If a subprocess, or an instance of a loop, is cancelled while it pauses after its end, Operaton ends the enclosing scope instead. */
    private static void correctPauses(ScopeImpl scope) {
        boolean mayCompleteEarly = scope.getActivityBehavior() instanceof ParallelMultiInstanceActivityBehavior loop
                && loop.getCompletionConditionExpression() != null;
        for (ActivityImpl activity : scope.getActivities()) {
            correctPauses(activity);
            boolean composite = activity.getActivityBehavior() instanceof CompositeActivityBehavior;
            if (composite) {
                activity.addBuiltInListener(ExecutionListener.EVENTNAME_END, new PausedTokenListener(), 0);
            }
            if (activity.isAsyncAfter()
                    && activity.getOutgoingTransitions().isEmpty()
                    && (composite || mayCompleteEarly)) {
                activity.setAsyncAfter(false);
            }
        }
    }

    /** Operaton matches most extensions by local name, so it could mistake another vendor's for its own. */
    private static void removeForeignExtensions(Element element) {
        if (element.getTagName().equals("extensionElements")) {
            element.elements().removeIf(child -> !EXTENSIONS.contains(child.getUri()));
        }
        element.elements().forEach(ControlFlowBpmnParse::removeForeignExtensions);
    }

    /** A non-interrupting event pauses after it occurs, not before, or no record would show its new token. */
    @Override
    protected boolean isAsyncBefore(Element element) {
        if (!super.isAsyncBefore(element)) {
            return asyncStarts.contains(element);
        }
        List<Element> starts = element.elements("startEvent").stream()
                .filter(start -> "false".equals(start.attribute("isInterrupting")))
                .toList();
        asyncStarts.addAll(starts);
        return starts.isEmpty() && !"false".equals(element.attribute("cancelActivity"));
    }

    @Override
    protected boolean isAsyncAfter(Element element) {
        return super.isAsyncAfter(element)
                || super.isAsyncBefore(element) && "false".equals(element.attribute("cancelActivity"));
    }

    @Override
    protected TimerDeclarationImpl parseTimer(Element definition, ActivityImpl activity, String handler) {
        TimerDeclarationImpl parsed = super.parseTimer(definition, activity, handler);
        String kind = Stream.of("timeDate", "timeCycle")
                .filter(name -> definition.element(name) != null)
                .findFirst()
                .orElse("timeDuration");
        TimerDeclarationType type = kind.equals("timeCycle") ? TimerDeclarationType.CYCLE : TimerDeclarationType.DATE;
        TimerDeclaration timer = new TimerDeclaration(parseExpression(definition, kind), type, parsed);
        jobDeclarations.values().forEach(declarations -> Collections.replaceAll(declarations, parsed, timer));
        return timer;
    }

    @Override
    public TaskDefinition parseTaskDefinition(
            Element element, String key, ActivityImpl activity, ProcessDefinitionEntity process) {
        TaskDefinition task = super.parseTaskDefinition(element, key, activity, process);
        task.setDueDateExpression(toDate(task.getDueDateExpression(), key));
        task.setFollowUpDateExpression(toDate(task.getFollowUpDateExpression(), key));
        Expression priority = task.getPriorityExpression();
        task.setPriorityExpression(
                convert(priority, text -> text.isEmpty() ? null : require(PRIORITY, text, priority)));
        task.setNameExpression(convert(
                task.getNameExpression(),
                text -> text.length() <= 255 ? text : text.substring(0, text.offsetByCodePoints(255, -1)) + "…"));
        return task;
    }

    @Override
    protected ParameterValueProvider parsePriority(Element element, String attribute) {
        ParameterValueProvider parsed = super.parsePriority(element, attribute);
        return parsed instanceof ElValueProvider computed
                ? new ElValueProvider(convert(
                        computed.getExpression(),
                        text -> Long.valueOf(require(PRIORITY, text, computed.getExpression()))))
                : parsed;
    }

    @Override
    protected ParameterValueProvider parseTopic(Element element, String attribute) {
        ParameterValueProvider parsed = super.parseTopic(element, attribute);
        return parsed instanceof ElValueProvider computed
                ? new ElValueProvider(toName(computed.getExpression()))
                : parsed;
    }

    @Override
    public void parseProcessDefinitions() {
        messages.replaceAll((id, message) -> new MessageDefinition(id, toName(message.getExpression())));
        signals.values().forEach(signal -> signal.setExpression(toName(signal.getExpression())));
        super.parseProcessDefinitions();
    }

    private static ReadOnlyExpression toName(Expression source) {
        return convert(source, text -> require(NAME, text, source));
    }

    /** Passes an expression's value to the converter as text, which is empty for null. */
    private static ReadOnlyExpression convert(Expression source, Function<String, Object> converter) {
        return source == null
                ? null
                : new ReadOnlyExpression(
                        source.getExpressionText(),
                        source.isLiteralText(),
                        scope -> converter.apply(Objects.toString(source.getValue(scope), "")));
    }

    private static String require(String pattern, String text, Expression source) {
        if (!text.matches(pattern)) {
            throw new EngineException.NotPermitted(
                    "value.wrong-type", Map.of("expression", source.getExpressionText()));
        }
        return text;
    }

    /** Reads a task's date like a timer's, except that null means no date. */
    private static Expression toDate(Expression source, String task) {
        if (source == null) {
            return null;
        }
        return new FixedValue(source.getExpressionText()) {
            @Override
            public Object getValue(VariableScope scope) {
                Object value = source.getValue(scope);
                Instant now = ClockUtil.getCurrentTime().toInstant();
                TimerSchedule schedule = new TimerSchedule(OfficeZone.current());
                return value == null || "".equals(value)
                        ? null
                        : TimerDeclaration.resolve(value, task, source, text -> Date.from(schedule.dueDate(text, now)));
            }
        };
    }
}
