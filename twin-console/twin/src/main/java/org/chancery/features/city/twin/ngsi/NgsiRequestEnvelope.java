package org.chancery.features.city.twin.ngsi;

import org.chancery.engine.api.Actor;
import org.chancery.features.city.twin.NgsiService;

/**
 * A request and its actor, in a form that can be forwarded to the leader.
 *
 * @param id identifies the request in the journal's audit records
 */
record NgsiRequestEnvelope(String id, Actor actor, NgsiService.Request request) {}
