/** An operator's interventions in running cases. */
package org.chancery.engine.api.admin;
