package org.chancery.engine.template;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.sla.SlaPolicy.Days;
import org.chancery.engine.api.sla.SlaPolicy.PauseReason;
import org.chancery.engine.spi.expression.StaticType;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;

/**
 * Starts the legal clock.
 *
 * @param restart whether it replaces a running clock; otherwise that clock continues
 */
public record StartClockTask(SlaPolicy limits, boolean restart) implements TemplateTask {

    /** The variable that says whether the deadlines depend on an unconfirmed calendar. */
    public static final String PROVISIONAL = "calendarProvisional";

    private static final String COUNT = "[1-9]\\d{0,2}";
    private static final Pattern PAUSE = Pattern.compile("(%s) *= *(%s)"
            .formatted(
                    Stream.of(PauseReason.values()).map(PauseReason::name).collect(Collectors.joining("|")),
                    TemplateProperties.PERIOD));

    private static final Property PROMISED = Property.required("promised", TemplateProperties.PERIOD);
    private static final Property STATUTORY = Property.required("statutory", TemplateProperties.PERIOD);
    private static final Property OFFICE =
            Property.optional("office", TemplateProperties.CODE).withChoices("departments");
    private static final Property EXTENSION = Property.optional("extensionDays", COUNT);
    private static final Property WARNING = Property.optional("warningDays", COUNT);
    private static final Property PAUSES = Property.optional("pauseReasons", ".{1,400}");
    static final Property RESTART = Property.optional("restart", "true|false").withChoices("yesOrNo");

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "startLegalClock",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(PROMISED, STATUTORY, OFFICE, EXTENSION, WARNING, PAUSES, RESTART),
            task -> new StartClockTask(parsePolicy(task), task.isTrue(RESTART)));

    private static SlaPolicy parsePolicy(TemplateProperties task) {
        Days promised = TemplateProperties.parsePeriod(task.get(PROMISED));
        Days statutory = TemplateProperties.parsePeriod(task.get(STATUTORY));
        // More calendar days can end before fewer working days. If they do not, the clock shortens the promise.
        boolean mayEndEarlier = promised.kind() != SlaPolicy.Kind.WORKING && statutory.kind() == SlaPolicy.Kind.WORKING;
        task.require(PROMISED, mayEndEarlier || promised.count() <= statutory.count());
        String office = task.find(OFFICE).or(task.department()).orElse("");
        task.require(OFFICE, office.matches(OFFICE.pattern()));
        return new SlaPolicy(
                office,
                promised,
                statutory,
                task.find(EXTENSION).map(Integer::valueOf).orElse(0),
                task.find(WARNING).map(Integer::valueOf).orElse(1),
                parsePauses(task));
    }

    private static Map<PauseReason, Days> parsePauses(TemplateProperties task) {
        Map<PauseReason, Days> pauses = new EnumMap<>(PauseReason.class);
        for (String item :
                task.find(PAUSES).map(list -> List.of(list.split(","))).orElse(List.of())) {
            Matcher pause = PAUSE.matcher(item.strip());
            task.require(PAUSES, pause.matches());
            Days earlier =
                    pauses.put(PauseReason.valueOf(pause.group(1)), TemplateProperties.parsePeriod(pause.group(2)));
            task.require(PAUSES, earlier == null);
        }
        return pauses;
    }

    @Override
    public void run(Context context) {
        context.setVariable(
                PROVISIONAL, restart || !context.hasClock() ? context.startClock(limits) : context.followClock());
    }

    @Override
    public Effects effects() {
        return Effects.CLOCK;
    }

    @Override
    public Map<String, StaticType> outputs() {
        return Map.of(
                SlaPolicy.PROMISED_DUE,
                StaticType.DATE,
                SlaPolicy.STATUTORY_DUE,
                StaticType.DATE,
                PROVISIONAL,
                StaticType.BOOLEAN);
    }
}
