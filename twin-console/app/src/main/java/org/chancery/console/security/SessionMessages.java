package org.chancery.console.security;

import com.vaadin.flow.component.ReconnectDialogConfiguration;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.server.CustomizedSystemMessages;
import com.vaadin.flow.server.ServiceInitEvent;
import com.vaadin.flow.server.SystemMessages;
import com.vaadin.flow.server.VaadinServiceInitListener;
import java.util.Locale;
import org.chancery.console.shell.MessageBundles;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Localises the browser's messages about lost connections and sessions, and configures reconnection. */
public final class SessionMessages implements VaadinServiceInitListener {

    private static final JsonMapper JSON = JsonMapper.shared();

    /** Another node takes over within a second or two. */
    private static final int RECONNECT_INTERVAL_MILLIS = 1_000;

    /**
     * Hides the session-expired message if the user is still signed in after a failover: without a message, Vaadin's
     * client reloads the page. The message is evaluated lazily, because the login state is known only at that point.
     */
    private static final String SILENT_RELOAD_SCRIPT = """
            for (const id of window.Vaadin.Flow.getAppIds()) {
              const told = window.Vaadin.Flow.getApp(id).getConfig('sessExpMsg') ?? {};
              for (const part of ['caption', 'message']) {
                const text = told[part];
                Object.defineProperty(told, part, { get: () => (document.cookie.includes($0) ? null : text) });
              }
            }
            """;

    private final MessageBundles texts;

    public SessionMessages(MessageBundles texts) {
        this.texts = texts;
    }

    @Override
    public void serviceInit(ServiceInitEvent init) {
        init.getSource().setSystemMessagesProvider(info -> messages(info.getLocale()));
        init.getSource().addUIInitListener(started -> configureReconnect(started.getUI()));
    }

    private SystemMessages messages(Locale locale) {
        CustomizedSystemMessages messages = new CustomizedSystemMessages();
        messages.setSessionExpiredNotificationEnabled(true);
        messages.setSessionExpiredCaption(texts.getTranslation("session.expired", locale));
        messages.setSessionExpiredMessage(texts.getTranslation("session.expired.text", locale));
        messages.setInternalErrorCaption(texts.getTranslation("session.broken", locale));
        messages.setInternalErrorMessage(texts.getTranslation("session.broken.text", locale));
        messages.setCookiesDisabledCaption(texts.getTranslation("session.cookies", locale));
        messages.setCookiesDisabledMessage(texts.getTranslation("session.cookies.text", locale));
        messages.setSyncErrorCaption(texts.getTranslation("session.broken", locale));
        messages.setSyncErrorMessage(texts.getTranslation("session.broken.text", locale));
        return messages;
    }

    private void configureReconnect(UI ui) {
        Locale locale = ui.getLocale();
        String reconnecting = texts.getTranslation("session.reconnecting", locale);
        String lost = texts.getTranslation("session.unreachable", locale);
        ReconnectDialogConfiguration dialog = ui.getReconnectDialogConfiguration();
        dialog.setDialogText(reconnecting);
        dialog.setDialogTextGaveUp(lost);
        dialog.setReconnectInterval(RECONNECT_INTERVAL_MILLIS);
        ui.getPushConfiguration().setParameter("reconnectInterval", String.valueOf(RECONNECT_INTERVAL_MILLIS));
        ObjectNode labels = JSON.createObjectNode();
        labels.put("reconnectingText", reconnecting);
        labels.put("offlineText", lost);
        labels.put("onlineText", texts.getTranslation("session.back", locale));
        ui.getPage()
                .executeJs(
                        "const bar = window.Vaadin && window.Vaadin.connectionIndicator;"
                                + " if (bar) Object.assign(bar, JSON.parse($0));",
                        labels.toString());
        ui.getPage().executeJs(SILENT_RELOAD_SCRIPT, LoginTicketFilter.MARKER_COOKIE + "=");
    }
}
