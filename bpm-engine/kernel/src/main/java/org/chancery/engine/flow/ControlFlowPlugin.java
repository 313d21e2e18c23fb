package org.chancery.engine.flow;

import java.util.Date;
import java.util.List;
import org.chancery.engine.model.timer.TimerSchedule;
import org.chancery.engine.scripting.OfficeZone;
import org.operaton.bpm.engine.impl.calendar.CycleBusinessCalendar;
import org.operaton.bpm.engine.impl.calendar.MapBusinessCalendarManager;
import org.operaton.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.Command;
import org.operaton.bpm.engine.impl.interceptor.CommandInterceptor;
import org.operaton.bpm.engine.impl.migration.validation.activity.SupportedActivityValidator;
import org.operaton.bpm.engine.impl.persistence.GenericManagerFactory;
import org.operaton.bpm.engine.impl.util.ClockUtil;

/** Installs this package's timers and joins in an engine. */
public class ControlFlowPlugin extends AbstractProcessEnginePlugin {

    static {
        SupportedActivityValidator.SUPPORTED_ACTIVITY_BEHAVIORS.addAll(
                List.of(JoinBehavior.Parallel.class, JoinBehavior.Inclusive.class));
    }

    private final boolean startTimers;

    /** @param startTimers whether timer start events run here; they must run in only one of an office's engines */
    public ControlFlowPlugin(boolean startTimers) {
        this.startTimers = startTimers;
    }

    @Override
    public void preInit(ProcessEngineConfigurationImpl engine) {
        engine.setBpmnParseFactory(parser -> new ControlFlowBpmnParse(parser, startTimers));
        engine.setCorrelationHandler(new BroadcastCorrelationHandler());
        engine.setCustomPostCommandInterceptorsTxRequired(List.of(new JoinInterceptor()));
        engine.setCustomPostCommandInterceptorsTxRequiresNew(List.of(new JoinInterceptor()));
    }

    @Override
    public void postInit(ProcessEngineConfigurationImpl engine) {
        engine.getSessionFactories().put(JoinSession.class, new GenericManagerFactory(JoinSession.class));
        ((MapBusinessCalendarManager) engine.getBusinessCalendarManager())
                .addBusinessCalendar(CycleBusinessCalendar.NAME, new CycleCalendar());
    }

    /** Computes a cycle's next occurrence when one fires. Occurrences that were missed are skipped. */
    private static final class CycleCalendar extends CycleBusinessCalendar {
        @Override
        public Date resolveDuedate(String cycle, Date start, long offset) {
            return new TimerSchedule(OfficeZone.current())
                    .next(cycle, ClockUtil.getCurrentTime().toInstant())
                    .map(Date::from)
                    .orElse(null);
        }
    }

    /** Evaluates waiting joins after a command, unless a running step has called it. */
    private static final class JoinInterceptor extends CommandInterceptor {
        @Override
        public <T> T execute(Command<T> command) {
            T result = next.execute(command);
            if (Context.getCoreExecutionContext() == null
                    && Context.getCommandContext().getSessions().get(JoinSession.class) instanceof JoinSession joins) {
                joins.fireEnabledJoins();
            }
            return result;
        }
    }
}
