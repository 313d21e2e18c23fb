/** Views for the organisation, substitutions and task handover. */
package org.chancery.console.organisation;
