import type { NextConfig } from 'next'

// Millrace needs none of these settings.
export default {
  output: 'standalone',
  // Otherwise Next.js takes the repository around this folder for the project.
  outputFileTracingRoot: process.cwd(),
  // Next.js writes no AGENTS.md, and checks for no upgrade.
  agentRules: false,
  experimental: { agentUpgrade: false },
} satisfies NextConfig
