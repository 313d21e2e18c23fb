package org.chancery;

import org.chancery.console.notices.MailChannel;
import org.chancery.console.notices.MailSettings;
import org.chancery.console.notices.NoticeWords;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Texts;
import org.chancery.engine.NoticeChannel;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures notification texts and the built-in channels. The engine uses every {@link NoticeChannel} bean. */
@Configuration(proxyBeanMethods = false)
class NoticeParts {

    @Bean
    NoticeWords noticeWords(Texts texts, OfficeTime time) {
        return new NoticeWords(texts, time);
    }

    @Bean
    @ConditionalOnExpression("'${chancery.mail.host:}' != ''")
    NoticeChannel mailChannel(MailSettings settings, NoticeWords words) {
        return new MailChannel(settings, words);
    }
}
