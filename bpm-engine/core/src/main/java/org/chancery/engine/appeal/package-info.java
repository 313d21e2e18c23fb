/** Appeals against the decisions of any service, and the new cases that follow them. */
package org.chancery.engine.appeal;
