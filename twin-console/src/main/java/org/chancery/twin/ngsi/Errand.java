package org.chancery.twin.ngsi;

import org.chancery.engine.Actor;
import org.chancery.twin.Ngsi;

/**
 * A request with whoever made it, as it may travel to the node that leads.
 *
 * @param id by which the journal's notes tell of it
 */
record Errand(String id, Actor actor, Ngsi.Request request) {}
