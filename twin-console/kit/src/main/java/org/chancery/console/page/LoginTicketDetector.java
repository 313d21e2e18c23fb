package org.chancery.console.page;

import jakarta.servlet.http.HttpServletRequest;

/** Tells the portal, which reads no session, whether a visitor seems to be signed in. It grants no access. */
public interface LoginTicketDetector {

    /** Returns whether the browser has sent a login ticket, which may be invalid. */
    boolean hasTicket(HttpServletRequest request);
}
