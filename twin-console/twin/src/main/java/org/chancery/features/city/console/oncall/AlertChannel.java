package org.chancery.features.city.console.oncall;

import java.util.List;
import java.util.Set;
import org.chancery.features.alerts.OnCallService.Notice;

/** Sends notifications of alerts. An implementation enforces its own timeouts and logs no address. */
interface AlertChannel {

    /** Returns the recipients that have an address in this channel. */
    Set<String> recipients();

    /** @return the notices that the remote system accepted */
    List<Notice> send(String recipient, List<Notice> notices);
}
