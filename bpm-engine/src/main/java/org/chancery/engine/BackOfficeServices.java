package org.chancery.engine;

/** The services for everyday casework, other than the case and task services. */
public record BackOfficeServices(
        InboxService inboxes,
        DocumentService documents,
        SlaService sla,
        OrganisationService organisation,
        ProcessAdminService processAdmin,
        StatisticsService statistics,
        NotificationService notifications,
        RatingService ratings,
        LoginService logins) {

    /** Wraps a service, e.g. in a proxy. */
    public interface Decorator {
        <T> T wrap(Class<T> serviceType, T delegate);
    }

    /** Returns a copy with each service wrapped by the decorator. */
    public BackOfficeServices decorate(Decorator decorator) {
        return new BackOfficeServices(
                decorator.wrap(InboxService.class, inboxes),
                decorator.wrap(DocumentService.class, documents),
                decorator.wrap(SlaService.class, sla),
                decorator.wrap(OrganisationService.class, organisation),
                decorator.wrap(ProcessAdminService.class, processAdmin),
                decorator.wrap(StatisticsService.class, statistics),
                decorator.wrap(NotificationService.class, notifications),
                decorator.wrap(RatingService.class, ratings),
                decorator.wrap(LoginService.class, logins));
    }
}
