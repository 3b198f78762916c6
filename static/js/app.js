// app.js — joins the modules that any page may need. Every page works without them.
import "./enter.js";
import "./search.js";
import "./menu.js";
import "./counts.js";
import "./upload.js";
import "./guard.js";
import "./double-click.js";
import "./retry.js";
import "./dates.js";
import "./autosave.js";
import "./buffer.js";
import "./paper.js";
import "./choices.js";
import "./rows.js";
import "./follow-ups.js";
import "./offers.js";
