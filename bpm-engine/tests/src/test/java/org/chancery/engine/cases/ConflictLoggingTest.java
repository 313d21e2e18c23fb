package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.chancery.engine.fixtures.SharedEngine;
import org.junit.jupiter.api.Test;
import org.operaton.bpm.engine.OptimisticLockingException;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.errorcode.BuiltinExceptionCode;
import org.operaton.bpm.engine.impl.interceptor.CommandExecutor;
import org.slf4j.LoggerFactory;

/** Conflicts are routine and retried, so they must not fill the log. */
class ConflictLoggingTest {

    @Test
    void conflictInNestedCommandKeepsItsErrorCodeAndLogsNoWarning() {
        Logger logger = (Logger) LoggerFactory.getLogger("org.operaton.bpm.engine.cmd");
        String thread = Thread.currentThread().getName();
        ListAppender<ILoggingEvent> warnings = new ListAppender<>();
        warnings.start();
        try (SharedEngine fixture = SharedEngine.borrow()) {
            CommandExecutor commands = ((ProcessEngineConfigurationImpl) fixture.engine.getProcessEngineConfiguration())
                    .getCommandExecutorTxRequired();
            logger.setLevel(Level.WARN);
            logger.addAppender(warnings);

            assertThatThrownBy(() -> commands.execute(outer -> commands.execute(inner -> {
                        throw new OptimisticLockingException("changed meanwhile");
                    })))
                    .hasFieldOrPropertyWithValue("code", BuiltinExceptionCode.OPTIMISTIC_LOCKING.getCode());
        } finally {
            logger.detachAppender(warnings);
            logger.setLevel(null);
        }
        assertThat(warnings.list).noneMatch(warning -> warning.getThreadName().equals(thread));
    }
}
