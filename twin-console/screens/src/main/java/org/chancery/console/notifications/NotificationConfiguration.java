package org.chancery.console.notifications;

import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.notification.NotificationChannel;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures notification texts and the built-in channels. The engine uses every {@link NotificationChannel} bean. */
@Configuration(proxyBeanMethods = false)
class NotificationConfiguration {

    @Bean
    NotificationFormatter notificationFormatter(MessageBundles texts, DateTimeFormats time) {
        return new NotificationFormatter(texts, time);
    }

    @Bean
    @ConditionalOnExpression("'${chancery.mail.host:}' != ''")
    MailChannel mailChannel(SmtpProperties settings, NotificationFormatter formatter) {
        return new MailChannel(settings, formatter);
    }

    @Bean
    MailComposer mailComposer(NotificationFormatter formatter) {
        return new MailComposer(formatter);
    }

    @Bean
    SmsComposer smsComposer(NotificationFormatter formatter, SmsProperties settings) {
        return new SmsComposer(formatter, settings.countryCode());
    }

    @Bean
    @ConditionalOnExpression("'${chancery.sms.url:}' != ''")
    SmsChannel smsChannel(SmsProperties settings, SmsComposer composer, SmtpProperties mail) {
        return new SmsChannel(settings, composer, settings.console().isEmpty() ? mail.console() : settings.console());
    }
}
